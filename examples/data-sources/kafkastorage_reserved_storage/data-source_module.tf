terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}

variable "topics" {
  type = map(object({ partitions = number, config = map(string) }))
  default = {
    invoices = { partitions = 6, config = { "retention.bytes" = 1073741824 } }
  }
}

data "kafkastorage_reserved_storage" "this" {
  planned_topics = var.topics

  lifecycle {
    postcondition {
      # headroom_bytes is null if the provider has no storage limit.
      condition     = self.headroom_bytes == null ? true : self.headroom_bytes >= provider::kafkastorage::parse_bytes("50GiB")
      error_message = "Leave 50 GiB for other teams: ${self.summary}."
    }
  }
}

resource "kafkastorage_topic" "team" {
  for_each = var.topics

  name       = each.key
  partitions = each.value.partitions
  config     = each.value.config
}

output "headroom_bytes" {
  value = data.kafkastorage_reserved_storage.this.headroom_bytes
}
