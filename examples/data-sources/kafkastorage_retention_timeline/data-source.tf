data "kafkastorage_retention_timeline" "orders" {
  topic = "orders"
  start = "2026-01-31T06:00:00Z" # without it, dates count from 1970
}

output "why_orders_are_still_there" {
  value = data.kafkastorage_retention_timeline.orders.summary
}

# Null if the first record is never deleted.
output "first_order_deleted_by" {
  value = try(data.kafkastorage_retention_timeline.orders.first_message_gone.latest, null)
}

output "orders_chart" {
  value = "```mermaid\n${data.kafkastorage_retention_timeline.orders.mermaid}```"
}
