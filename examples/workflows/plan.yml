name: Plan

on: pull_request

permissions:
  contents: read

jobs:
  plan:
    runs-on: ubuntu-latest # private brokers need a self-hosted runner
    env:
      KAFKASTORAGE_BOOTSTRAP_SERVERS: ${{ vars.KAFKA_BOOTSTRAP_SERVERS }}
      KAFKASTORAGE_SASL_MECHANISM: scram-sha-512
      KAFKASTORAGE_SASL_USERNAME: ${{ vars.KAFKA_USERNAME }}
      KAFKASTORAGE_SASL_PASSWORD: ${{ secrets.KAFKA_PASSWORD }}
    steps:
      - uses: actions/checkout@v7

      # Until the provider is in a registry, these steps build it. The lock file's checksum only matches a build from
      # the same commit, with the same Go version.
      - if: vars.PROVIDER_REPOSITORY == '' || vars.PROVIDER_COMMIT == ''
        run: echo "::error::Set the variables PROVIDER_REPOSITORY (OWNER/NAME) and PROVIDER_COMMIT." && exit 1
      - uses: actions/checkout@v7
        with:
          repository: ${{ vars.PROVIDER_REPOSITORY }} # its code gets the Kafka password
          token: ${{ secrets.PROVIDER_TOKEN || github.token }} # a private repository needs the secret
          persist-credentials: false
          ref: ${{ vars.PROVIDER_COMMIT }} # the full hash of the commit that you installed
          path: .provider
      - uses: actions/setup-go@v7
        with:
          go-version: 1.26.10
          cache-dependency-path: .provider/go.sum # caches the modules and the build
      - run: make -C .provider install

      - uses: hashicorp/setup-terraform@v4
      - run: terraform init -input=false
      - run: KAFKASTORAGE_REPORT_FILE="$GITHUB_STEP_SUMMARY" terraform plan -input=false
