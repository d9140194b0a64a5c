# A module that gives its topic a share of the caller's budget. The size only depends on the configuration, so it never
# changes by itself. The provider needs a storage_quota block with capacity_bytes.
terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}

variable "name" {
  type    = string
  default = "invoices"
}

variable "share" {
  description = "The part of the budget that the topic may reserve, from 0 to 1."
  type        = number
  default     = 0.1
}

data "kafkastorage_cluster" "this" {}

locals {
  # Each replica reserves one more segment. With the default of 1 GiB, that would take 18 GiB of the share.
  topic  = { partitions = 6, replication_factor = 3, config = { "segment.bytes" = 134217728 } }
  budget = coalesce(data.kafkastorage_cluster.this.limit_bytes, 0) # null without capacity_bytes

  retention_bytes = provider::kafkastorage::max_retention_bytes(
    var.share * local.budget, local.topic, data.kafkastorage_cluster.this
  )
}

resource "kafkastorage_topic" "this" {
  name               = var.name
  partitions         = local.topic.partitions
  replication_factor = local.topic.replication_factor
  config             = merge(local.topic.config, { "retention.bytes" = local.retention_bytes })

  lifecycle {
    precondition {
      condition     = local.retention_bytes != null
      error_message = "The share is too small for this topic, or the provider has no capacity_bytes."
    }
  }
}

output "reserved_bytes" {
  value = kafkastorage_topic.this.reserved_bytes
}
