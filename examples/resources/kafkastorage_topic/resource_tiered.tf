# Only the data on the brokers counts towards the storage limit: 1 GiB per partition,
# plus segments and indexes.
resource "kafkastorage_topic" "clicks" {
  name               = "clicks"
  partitions         = 12
  replication_factor = 3

  config = {
    "remote.storage.enable" = true
    "local.retention.bytes" = 1073741824  # 1 GiB on the brokers
    "retention.bytes"       = 53687091200 # 50 GiB in total
    "segment.bytes"         = 134217728   # 128 MiB
  }
}

output "clicks_on_the_brokers" {
  value = kafkastorage_topic.clicks.reserved_bytes
}
