# A topic with a retention of 3 days and Kafka's defaults for everything else.
locals {
  timeline = provider::kafkastorage::retention_timeline({
    config                      = { "retention.ms" = provider::kafkastorage::parse_duration_ms("3d") }
    throughput_bytes_per_second = 1024
  })
}

output "first_message_deleted_after" {
  value = local.timeline.first_message_gone.age # 10 d 5 min
}

output "no_message_older_than_ms" {
  value = local.timeline.worst_message_age.ms # 864300000
}

output "summary" {
  value = local.timeline.summary
}
