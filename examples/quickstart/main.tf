# A billing team adds three topics to a cluster that many teams share. The plan fails if they exceed
# the storage limit.

terraform {
  required_version = ">= 1.8"

  required_providers {
    kafkastorage = {
      source = "kafkastorage/kafkastorage"
    }
  }
}

provider "kafkastorage" {
  bootstrap_servers = var.bootstrap_servers

  tls {
    enabled = var.tls_enabled
  }

  platform = var.platform

  storage_quota {
    capacity_bytes = var.capacity_bytes
  }
}

locals {
  # The resource and the data source both read this map.
  topics = {
    "billing.invoices" = {
      partitions = 6
      config = {
        "retention.bytes" = 6442450944 # 6 GiB per partition
        "retention.ms"    = 2592000000 # 30 days
      }
    }
    "billing.payments" = {
      partitions = 6
      config = {
        "retention.bytes" = 6442450944 # 6 GiB per partition
        "retention.ms"    = 604800000  # 7 days
      }
    }
    "compliance.audit" = {
      partitions = 6
      config = {
        "retention.bytes" = 6442450944 # 6 GiB per partition
        "retention.ms"    = -1         # size-based retention only
      }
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

# Use the local here, not kafkastorage_topic.this: Terraform cannot read a data source at plan time if it
# refers to a resource with pending changes.
data "kafkastorage_reserved_storage" "this" {
  planned_topics = local.topics
}
