locals {
  topic       = { partitions = 12, replication_factor = 3, config = { "retention.bytes" = 10737418240 } }
  reservation = provider::kafkastorage::reservation(local.topic, { platform = "kafka" })
}

output "per_partition_bytes" {
  value = local.reservation.per_partition_bytes # 12041846784
}

output "reserved_bytes" {
  value = local.reservation.reserved_bytes # 433506484224
}
