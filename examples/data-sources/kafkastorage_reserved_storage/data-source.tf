locals {
  topics = {
    "orders.created" = {
      partitions = 12
      config = {
        "retention.bytes" = 1073741824 # 1 GiB per partition
        "segment.bytes"   = 134217728  # 128 MiB
      }
    }
    "orders.state" = {
      partitions = 6
      config     = { "cleanup.policy" = "compact" }
    }
  }
}

resource "kafkastorage_topic" "this" {
  for_each = local.topics

  name       = each.key
  partitions = each.value.partitions
  config     = each.value.config

  replication_factor          = try(each.value.replication_factor, null)
  throughput_bytes_per_second = try(each.value.throughput_bytes_per_second, null)
}

data "kafkastorage_reserved_storage" "this" {
  planned_topics = local.topics
}

output "storage_left" {
  value = data.kafkastorage_reserved_storage.this.headroom_bytes
}
