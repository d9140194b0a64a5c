data "kafkastorage_topic" "orders" {
  name = "orders"
}

output "orders_retention" {
  value = data.kafkastorage_topic.orders.settings["retention.ms"]
}

# The functions accept the data source itself, or a modified copy of it.
data "kafkastorage_cluster" "this" {}

output "orders_with_twice_the_partitions" {
  value = provider::kafkastorage::reserved_bytes(
    merge(data.kafkastorage_topic.orders, { partitions = 2 * data.kafkastorage_topic.orders.partitions }),
    data.kafkastorage_cluster.this,
  )
}
