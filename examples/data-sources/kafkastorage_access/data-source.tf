data "kafkastorage_access" "orders" {
  topic = "orders.created"
}

output "access_to_orders" {
  value = data.kafkastorage_access.orders.summary
}
