data "kafkastorage_topics" "orders" {
  name_prefix = "orders"
}

# reserved_bytes is null for topics without a size limit, and sum() fails on null.
output "reserved_by_orders" {
  value = sum(concat([0], [for topic in data.kafkastorage_topics.orders.topics : topic.reserved_bytes if !topic.unbounded]))
}
