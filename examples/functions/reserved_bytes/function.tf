# Validates a team's input without a cluster.
variable "topic" {
  type = object({
    partitions = number
    config     = map(string)
  })

  default = {
    partitions = 12
    config = {
      "retention.bytes" = "1073741824"
      "segment.bytes"   = "134217728"
    }
  }

  validation {
    condition     = try(provider::kafkastorage::reserved_bytes(var.topic, { platform = "event_streams" }) <= 53687091200, false)
    error_message = "The topic must be valid, have a size limit, and reserve at most 50 GiB."
  }
}

output "reserved_bytes" {
  value = provider::kafkastorage::reserved_bytes(var.topic, { platform = "event_streams" }) # 16760438784
}
