variable "bootstrap_servers" {
  description = "Bootstrap brokers, each as host:port."
  type        = list(string)
}

# IBM Event Streams counts each partition once, and lets topics reserve 90% of the storage.
variable "platform" {
  description = "Kind of cluster, such as event_streams or kafka."
  type        = string
  default     = "event_streams"
}

variable "tls_enabled" {
  description = "Whether the brokers' listeners use TLS."
  type        = bool
  default     = true
}

# Not calculated with a function of this provider: OpenTofu cannot call one to configure the provider itself.
variable "capacity_bytes" {
  description = "Storage of the cluster, in bytes."
  type        = number
}
