terraform {
  required_providers {
    kafkastorage = {
      source = "kafkastorage/kafkastorage"
    }
  }
}

# Self-managed Apache Kafka: a plan fails if it would fill a disk beyond 85%.
provider "kafkastorage" {
  bootstrap_servers = ["kafka.example.com:9093"]

  storage_quota {}
}
