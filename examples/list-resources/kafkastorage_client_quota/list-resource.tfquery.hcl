# List blocks need Terraform 1.14 or later.

list "kafkastorage_client_quota" "all" {
  provider = kafkastorage
  limit    = 1000

  include_resource = true
}
