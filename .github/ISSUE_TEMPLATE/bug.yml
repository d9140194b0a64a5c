name: Bug
description: Something fails, is slow, or does not match the documentation
labels: [bug]
body:
  - type: markdown
    attributes:
      value: Report vulnerabilities privately, as described in SECURITY.md.
  - type: input
    id: versions
    attributes:
      label: Versions
      description: The output of `terraform version` or `tofu version`, and the Kafka version or hosted service
    validations:
      required: true
  - type: textarea
    id: what
    attributes:
      label: What happened, and what did you expect?
      description: Include the complete error or warning
    validations:
      required: true
  - type: textarea
    id: configuration
    attributes:
      label: Configuration
      description: The provider block and one resource are usually enough
      render: terraform
    validations:
      required: true
  - type: textarea
    id: log
    attributes:
      label: Log
      description: |
        Run `TF_LOG_PROVIDER=DEBUG TF_LOG_PATH=terraform.log terraform plan` (or `apply`), and paste what
        `grep '@module=kafkastorage' terraform.log` prints. It contains topic and broker names, but no secrets.
      render: text
    validations:
      required: true
