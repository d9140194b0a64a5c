# A topic is backed up to an object store. An object must not expire while its records are still in the topic,
# so the expiry uses the maximum record age instead of retention.ms.
locals {
  ledger = provider::kafkastorage::retention_timeline({
    platform                    = "kafka"
    partitions                  = 12
    throughput_bytes_per_second = 98304
    config = {
      "retention.ms" = provider::kafkastorage::parse_duration_ms("7d")
      "segment.ms"   = provider::kafkastorage::parse_duration_ms("1d")
    }
  })

  day_ms      = provider::kafkastorage::parse_duration_ms("1d")
  expire_days = ceil(local.ledger.worst_message_age.ms / local.day_ms)
}

# A placeholder for the lifecycle rule of your object store.
resource "terraform_data" "expiry_rule" {
  input = {
    prefix      = "backup/ledger/"
    expire_days = local.expire_days
  }
}

output "expire_days" {
  value = local.expire_days # 9
}
