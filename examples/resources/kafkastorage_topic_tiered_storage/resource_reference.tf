# A topic in the same configuration. Refer to it, so that Terraform plans and applies it first.
resource "kafkastorage_topic" "clicks" {
  name               = "clicks"
  partitions         = 12
  replication_factor = 3

  # retention.bytes limits the topic until it is tiered. Set it to -1 after the first apply, because
  # Kafka can delete a tiered topic's records too early under that limit (see the guide "Tiered storage").
  config = {
    "retention.ms"    = 2592000000 # 30 days
    "retention.bytes" = 5368709120 # 5 GiB per partition
    "segment.bytes"   = 134217728  # 128 MiB
  }
}

resource "kafkastorage_topic_tiered_storage" "clicks" {
  topic                 = kafkastorage_topic.clicks.name
  local_retention_bytes = 1073741824 # 1 GiB per partition
}
