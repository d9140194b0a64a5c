locals {
  timeline = provider::kafkastorage::retention_timeline({
    config                      = { "retention.ms" = provider::kafkastorage::parse_duration_ms("3d") }
    throughput_bytes_per_second = 1024
    start                       = "2026-01-31T06:00:00Z" # without it, dates count from 1970
  })
}

output "first_message_deleted_after" {
  value = local.timeline.first_message_gone.age # 10 d 5 min
}

output "first_message_deleted_by" {
  value = local.timeline.first_message_gone.latest # 2026-02-10T06:05:00Z
}

output "no_message_older_than_ms" {
  value = local.timeline.worst_message_age.ms # 864300000
}
