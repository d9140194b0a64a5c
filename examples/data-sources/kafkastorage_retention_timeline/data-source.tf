# A topic that another workspace manages. The data source reads its settings and measures its write rate.
data "kafkastorage_retention_timeline" "orders" {
  topic = "orders"
  start = "2026-01-31T06:00:00Z" # when the first record was written; without it, dates count from 1970
}

# Example: "Kept for 3 d, but up to 10 d, because a segment stays active for 7 d; segment.ms = 86400000 reduces that to 4 d."
output "why_orders_are_still_there" {
  value = data.kafkastorage_retention_timeline.orders.summary
}

# Null if the first record is never deleted.
output "first_order_deleted_by" {
  value = try(data.kafkastorage_retention_timeline.orders.first_message_gone.latest, null)
}

# Paste it into a pull request: GitHub and GitLab render it.
output "orders_chart" {
  value = "```mermaid\n${data.kafkastorage_retention_timeline.orders.mermaid}```"
}
