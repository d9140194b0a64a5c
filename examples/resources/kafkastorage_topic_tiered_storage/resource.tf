# A topic that is managed elsewhere. The brokers keep one day, and at most 1 GiB of each
# partition; the remote tier has the rest.
resource "kafkastorage_topic_tiered_storage" "audit" {
  topic                 = "audit.events"
  local_retention_ms    = 86400000   # 1 day
  local_retention_bytes = 1073741824 # 1 GiB
}

output "audit_on_the_brokers" {
  value = kafkastorage_topic_tiered_storage.audit.reserved_bytes
}
