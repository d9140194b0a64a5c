variable "orders_password" {
  type      = string
  ephemeral = true # not stored in plans or the state
}

resource "kafkastorage_scram_credential" "orders" {
  username            = "orders"
  mechanism           = "SCRAM-SHA-512"
  password_wo         = var.orders_password
  password_wo_version = 1
}
