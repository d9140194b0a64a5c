# List blocks need Terraform 1.14 or later.

list "kafkastorage_access" "all" {
  provider = kafkastorage

  include_resource = true
  limit            = 2000
}
