# Configure the provider for a test cluster in the environment, and run terraform test in the module's directory.
# KAFKASTORAGE_DISK_LIMIT_PERCENT=85 turns on the storage limit.
variables {
  name     = "module-test"
  password = "only-for-this-test"
}

run "create" {
  assert {
    condition     = data.kafkastorage_topic.events.settings["local.retention.ms"].value == "86400000"
    error_message = "The brokers must keep one day."
  }
}

run "plan_more_partitions" {
  command = plan

  variables {
    partitions = 6
  }

  assert {
    condition     = kafkastorage_topic.events.partitions == 6
    error_message = "The plan must add partitions."
  }
}

run "change" {
  variables {
    partitions       = 3
    local_days       = 2
    bytes_per_second = 2048
    groups           = ["module-test"]
    password         = "another-one"
  }

  assert {
    condition     = data.kafkastorage_topic.events.partitions == 3
    error_message = "The topic must have three partitions."
  }

  assert {
    condition     = data.kafkastorage_topic.events.settings["local.retention.ms"].value == "172800000"
    error_message = "The brokers must keep two days."
  }
}
