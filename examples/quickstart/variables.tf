variable "bootstrap_servers" {
  description = "Bootstrap brokers, each as host:port."
  type        = list(string)
}

variable "tls_enabled" {
  description = "Whether the brokers' listeners use TLS."
  type        = bool
  default     = true
}

# Not calculated with a function of this provider: OpenTofu cannot call one to configure the provider itself.
variable "capacity_bytes" {
  description = "Storage of the Event Streams instance."
  type        = number
}
