# List blocks need Terraform 1.14 or later.

list "kafkastorage_scram_credential" "all" {
  provider = kafkastorage
  limit    = 1000

  include_resource = true
}
