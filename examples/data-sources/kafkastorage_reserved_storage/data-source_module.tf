# A module for a service that creates its own topics, such as a Kafka Streams application.
terraform {
  required_providers {
    kafkastorage = { source = "kafkastorage/kafkastorage" }
  }
}

data "kafkastorage_reserved_storage" "shared" {}

check "room_for_the_service" {
  assert {
    condition     = coalesce(data.kafkastorage_reserved_storage.shared.headroom_bytes, 0) >= 53687091200
    error_message = "The service needs 50 GiB: ${data.kafkastorage_reserved_storage.shared.summary}."
  }
}
