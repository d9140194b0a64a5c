# Set the brokers in KAFKASTORAGE_BOOTSTRAP_SERVERS. The provider finds the region and your AWS credentials.
provider "kafkastorage" {
  platform = "msk" # also for Serverless; with Express brokers: msk_express

  sasl {
    mechanism = "aws-iam"

    aws {
      role_arn = "arn:aws:iam::123456789012:role/topics"
    }
  }

  storage_quota {} # Express brokers and Serverless need capacity_bytes
}
