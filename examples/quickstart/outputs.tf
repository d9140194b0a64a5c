# These values include the planned topics, so they do not change when you apply.

output "reserved_bytes" {
  description = "Reserved storage of the whole cluster in bytes, including the topics of this configuration."
  value       = data.kafkastorage_reserved_storage.this.peak_bytes
}

output "reserved_percent" {
  description = "Reserved storage as a percentage of the capacity."
  value = floor(
    data.kafkastorage_reserved_storage.this.peak_bytes * 10000 /
    data.kafkastorage_reserved_storage.this.capacity_bytes
  ) / 100
}

output "headroom_bytes" {
  description = "Bytes that another topic can still add."
  value       = data.kafkastorage_reserved_storage.this.headroom_bytes
}
