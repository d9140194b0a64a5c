# Runs without a cluster: terraform test

mock_provider "kafkastorage" {
  mock_data "kafkastorage_reserved_storage" {
    defaults = {
      capacity_bytes = 2199023255552 # 2 TiB
      peak_bytes     = 1099511627776
      headroom_bytes = 879609302220
    }
  }
}

variables {
  bootstrap_servers = ["kafka.example.com:9093"]
  capacity_bytes    = 2199023255552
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
