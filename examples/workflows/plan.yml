name: Plan

on: pull_request

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-latest
    env:
      KAFKASTORAGE_BOOTSTRAP_SERVERS: ${{ vars.KAFKA_BOOTSTRAP_SERVERS }}
      KAFKASTORAGE_SASL_MECHANISM: scram-sha-512
      KAFKASTORAGE_SASL_USERNAME: ${{ vars.KAFKA_USERNAME }}
      KAFKASTORAGE_SASL_PASSWORD: ${{ secrets.KAFKA_PASSWORD }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with:
          repository: kafkastorage/terraform-provider-kafkastorage
          path: .provider
      - uses: actions/setup-go@v7
        with:
          go-version-file: .provider/go.mod
      - uses: hashicorp/setup-terraform@v4
      - run: make -C .provider install
      - run: terraform init -input=false
      - run: KAFKASTORAGE_REPORT_FILE="$GITHUB_STEP_SUMMARY" terraform plan -input=false
