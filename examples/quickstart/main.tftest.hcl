# Runs without a cluster: terraform test

mock_provider "kafkastorage" {
  mock_data "kafkastorage_reserved_storage" {
    defaults = {
      capacity_bytes = 2000000000000 # 2 TB
      peak_bytes     = 1000000000000
      headroom_bytes = 800000000000
    }
  }
}

variables {
  bootstrap_servers = ["kafka.example.com:9093"]
  capacity_bytes    = 2000000000000
}

run "every_topic_has_a_size_limit" {
  assert {
    condition     = alltrue([for topic in kafkastorage_topic.this : topic.config["retention.bytes"] > 0])
    error_message = "Set retention.bytes for each topic."
  }

  assert {
    condition     = output.reserved_percent == 50
    error_message = "The percentage is wrong."
  }
}
