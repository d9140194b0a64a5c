# Exports a team's existing topics as YAML.

terraform {
  required_version = ">= 1.8" # for provider functions

  required_providers {
    kafkastorage = {
      source = "kafkastorage/kafkastorage"
    }
  }
}

variable "team" {
  description = "The team's topic name prefix, without the trailing period."
  type        = string
}

data "kafkastorage_topics" "team" {
  name_prefix = "${var.team}."
}

# This only warns, because a new team has no topics.
check "topics_are_visible" {
  assert {
    condition = (
      length(data.kafkastorage_topics.team.names) > 0 && length(data.kafkastorage_topics.team.unreadable_topics) == 0
    )
    error_message = "The team has no topics, or the principal lacks Describe or DescribeConfigs on them."
  }
}

locals {
  day = 86400000 # in milliseconds

  topics = {
    for name, topic in data.kafkastorage_topics.team.topics : name => {
      partitions         = topic.partitions
      replication_factor = topic.replication_factor

      size = try(
        topic.config["retention.bytes"] < 0 ? null :
        provider::kafkastorage::format_bytes(topic.config["retention.bytes"]),
        null,
      )
      keep = try(
        topic.config["retention.ms"] % local.day == 0 ? "${topic.config["retention.ms"] / local.day}d" : null,
        null,
      )

      # All other settings, and retention values that size and keep cannot express (-1, or not whole days).
      config = {
        for key, value in coalesce(topic.config, {}) : key => value
        if key == "retention.bytes" ? value < 0 : key == "retention.ms" ? value % local.day != 0 : true
      }
    }
  }
}

# A new team gets an empty file, because no entry could be appended to {}.
output "yaml" {
  value = length(local.topics) == 0 ? "" : yamlencode({
    for name, topic in local.topics : name => {
      for key, value in topic : key => value if !contains(["null", "{}"], jsonencode(value))
    }
  })
}
