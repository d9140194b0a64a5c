# List blocks need Terraform 1.14 or later.

# Lists a team's tiered topics with all attributes, to generate configuration.
list "kafkastorage_topic_tiered_storage" "orders" {
  provider = kafkastorage

  include_resource = true

  config {
    name_prefix = "orders."
  }
}
