# A placeholder for the resource that creates your cluster, such as aws_msk_cluster.
resource "terraform_data" "cluster" {
  input = ["kafka.example.com:9093"]
}

provider "kafkastorage" {
  bootstrap_servers = terraform_data.cluster.output

  storage_quota {
    capacity_bytes = 1099511627776 # 1 TiB
  }
}

locals {
  topics = {
    invoices = { partitions = 6, config = { "retention.bytes" = 1073741824 } }
  }
}

data "kafkastorage_reserved_storage" "this" {
  wait_for       = terraform_data.cluster.output
  planned_topics = local.topics
  enforce        = true
}

resource "kafkastorage_topic" "initial" {
  for_each   = local.topics
  depends_on = [data.kafkastorage_reserved_storage.this]

  name       = each.key
  partitions = each.value.partitions
  config     = each.value.config

  replication_factor          = try(each.value.replication_factor, null)
  throughput_bytes_per_second = try(each.value.throughput_bytes_per_second, null)
}
