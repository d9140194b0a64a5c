locals {
  # Usually file("topics.yaml"). A second line with partitions would fail the plan.
  text = <<-YAML
    orders:
      partitions: 6
  YAML
}

output "partitions" {
  value = yamldecode(provider::kafkastorage::check_yaml(local.text)).orders.partitions # 6
}
