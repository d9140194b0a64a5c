resource "kafkastorage_access" "billing" {
  principal = "User:billing"

  topics = {
    read  = ["orders.created", "orders.paid"]
    write = ["billing.*"]
  }
  groups = {
    read = ["billing"]
  }
}
