# ApsaraMQ for Kafka deletes full segments only: daily at 04:00, and sooner while its disk is 75% full or more.
data "kafkastorage_retention_timeline" "billing" {
  platform                    = "apsaramq"
  config                      = { "retention.ms" = 259200000 } # 72 hours
  throughput_bytes_per_second = 8192
  start                       = "2026-01-31T00:00:00+08:00"
  disk_used_percent           = 72
}

output "billing_summary" {
  value = data.kafkastorage_retention_timeline.billing.summary
}
