# A module for a service that creates its own topics, such as a Kafka Streams application.
#
# The data source does not see the caller's resources. Unless it gets their planned changes and declared rates, the
# headroom can be far too high, and the check can pass although a plan would reject a topic of that size. So pass the
# map from which the caller creates its topics:
#
#   module "service" {
#     source = "./service"
#     topics = local.topics
#   }
#
# Then run terraform init and terraform plan. The plan warns if the service does not fit.
terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}

variable "topics" {
  description = "The caller's topics, keyed by name, including unchanged ones that have throughput_bytes_per_second."
  type        = any
  default     = {}
}

data "kafkastorage_reserved_storage" "shared" {
  planned_topics = var.topics
}

check "room_for_the_service" {
  assert {
    condition     = coalesce(data.kafkastorage_reserved_storage.shared.headroom_bytes, 0) >= 53687091200
    error_message = "The service needs 50 GiB: ${data.kafkastorage_reserved_storage.shared.summary}."
  }
}
