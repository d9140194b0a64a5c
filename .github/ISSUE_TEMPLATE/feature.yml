name: Feature
description: Something is missing, takes too many steps, or is not documented
labels: [enhancement]
body:
  - type: textarea
    id: task
    attributes:
      label: What do you want to do?
      description: The task, and how you do it today
    validations:
      required: true
  - type: textarea
    id: configuration
    attributes:
      label: Proposed configuration
      description: An example of the configuration or command that you would like to use
      render: terraform
  - type: input
    id: cluster
    attributes:
      label: Cluster
      description: The Kafka version or hosted service, and the approximate number of topics
