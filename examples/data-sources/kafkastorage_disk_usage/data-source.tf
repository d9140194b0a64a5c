data "kafkastorage_disk_usage" "this" {}

output "ten_largest_topics" {
  value = [
    for i, topic in data.kafkastorage_disk_usage.this.topics :
    "${topic.name}: ${provider::kafkastorage::format_bytes(topic.disk_bytes, "readable")}" if i < 10
  ]
}
