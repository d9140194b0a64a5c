# List blocks need Terraform 1.14 or later.

# Names only.
list "kafkastorage_topic" "orders" {
  provider = kafkastorage

  config {
    name_prefix = "orders."
  }
}

# Includes all attributes, to generate configuration.
list "kafkastorage_topic" "payments" {
  provider = kafkastorage

  include_resource = true
  limit            = 500

  config {
    name_regex       = "^payments\\.(booked|accounts)"
    include_internal = false
  }
}
