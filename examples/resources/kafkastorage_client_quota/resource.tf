resource "kafkastorage_client_quota" "users" {
  for_each = { "<default>" = 1048576, orders = 5242880 } # 1 and 5 MiB/s

  user               = each.key
  producer_byte_rate = each.value
}

resource "kafkastorage_client_quota" "export" {
  user               = "orders"
  client_id          = "nightly-export"
  consumer_byte_rate = 10485760
  request_percentage = 50
}
