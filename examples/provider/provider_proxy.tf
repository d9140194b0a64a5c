# Open the tunnel first: ssh -N -D 1080 bastion.example.com
# Set the Kafka password in KAFKASTORAGE_SASL_PASSWORD.
provider "kafkastorage" {
  proxy_url = "socks5://localhost:1080"

  sasl {
    mechanism = "scram-sha-512"
    username  = "topics"
  }
}
