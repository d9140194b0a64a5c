# Each team has its own workspace, so a plan only changes that team's topics.

terraform {
  required_version = ">= 1.8" # for provider functions

  required_providers {
    kafkastorage = {
      source = "kafkastorage/kafkastorage"
    }
  }

  # Add your backend here: the pipeline needs one.
}

locals {
  capacity = 1024 # GiB, for the topics of all teams

  team   = terraform.workspace
  prefix = "${local.team}."

  # In GiB; null if invalid. OpenTofu cannot call parse_bytes in the configuration of the same provider.
  budgets = {
    for team, size in yamldecode(file("budgets.yaml")) :
    team => try(tonumber(regex("^(\\S+?) *GiB$", size)[0]), null)
  }
  invalid_budgets = [for team, size in local.budgets : team if size == null]
}

# Set the brokers and the credentials in the environment.
provider "kafkastorage" {
  deletion_protection  = true
  data_loss_protection = true
  default_deny         = false # true if the brokers have allow.everyone.if.no.acl.found=false

  storage_quota {
    topic_prefix = local.prefix
    # Without a valid budget, one byte lets the plan reach the preconditions below, which explain the mistake.
    capacity_bytes = try(local.budgets[local.team] * pow(1024, 3), 1)
    limit_percent  = 100

    disk_limit_percent = 85 # without this line, the disks could fill to 100%
  }
}

module "topics" {
  source = "./topics"

  prefix = local.prefix
  file   = "teams/${local.team}.yaml"
}

# Existing topics are imported, not created.
data "kafkastorage_topics" "existing" {
  name_prefix = local.prefix

  lifecycle {
    # The file is checked here, because local.budgets configures the provider that has the function.
    precondition {
      condition     = contains(keys(yamldecode(provider::kafkastorage::check_yaml(file("budgets.yaml")))), local.team)
      error_message = "${local.team} is not in budgets.yaml. Add the team, or select another one with TF_WORKSPACE."
    }
    precondition {
      condition     = length(local.invalid_budgets) == 0
      error_message = "The budget of ${join(" and ", local.invalid_budgets)} must be in GiB, such as 500GiB."
    }
    precondition {
      condition     = local.capacity >= sum([for size in values(local.budgets) : coalesce(size, 0)])
      error_message = "The budgets add up to more than the capacity of the cluster."
    }
  }
}

import {
  for_each = setintersection(module.topics.names, data.kafkastorage_topics.existing.names)

  to = module.topics.kafkastorage_topic.this[each.key]
  id = each.key
}
