resource "kafkastorage_topic_tiered_storage" "audit" {
  topic                 = "audit.events"
  local_retention_ms    = 86400000   # 1 day
  local_retention_bytes = 1073741824 # 1 GiB
}
