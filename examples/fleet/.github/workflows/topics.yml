name: Topics

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: "17 3 * * *" # every night

permissions:
  contents: read
  pull-requests: write # for the comment

concurrency: topics-${{ github.event_name }}-${{ github.ref }}

env:
  KAFKASTORAGE_BOOTSTRAP_SERVERS: ${{ vars.KAFKA_BOOTSTRAP_SERVERS }}
  KAFKASTORAGE_SASL_MECHANISM: scram-sha-512 # or plain, scram-sha-256
  KAFKASTORAGE_SASL_USERNAME: ${{ vars.KAFKA_USERNAME }}
  KAFKASTORAGE_SASL_PASSWORD: ${{ secrets.KAFKA_PASSWORD }}

jobs:
  terraform:
    runs-on: ubuntu-latest # private brokers need a self-hosted runner
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1

      # Until the provider is in a registry, these steps build it. The lock file's checksum only matches a build from
      # the same commit, with the same Go version.
      - if: vars.PROVIDER_REPOSITORY == '' || vars.PROVIDER_COMMIT == ''
        run: echo "::error::Set the variables PROVIDER_REPOSITORY (OWNER/NAME) and PROVIDER_COMMIT." && exit 1
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          repository: ${{ vars.PROVIDER_REPOSITORY }} # its code gets the Kafka password
          token: ${{ secrets.PROVIDER_TOKEN || github.token }} # a private repository needs the secret
          persist-credentials: false
          ref: ${{ vars.PROVIDER_COMMIT }} # the full hash of the commit that you installed
          path: .provider
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: 1.26.10
          cache-dependency-path: .provider/go.sum # caches the modules and the build
      - run: make -C .provider install

      - uses: hashicorp/setup-terraform@dfe3c3f87815947d99a8997f908cb6525fc44e9e # v4.0.1
        with:
          terraform_wrapper: false # it would hide the exit code that report.sh reads
      - run: terraform init -input=false

      - name: Plan
        if: github.event_name == 'pull_request'
        run: ./each-team.sh ./report.sh
      - name: Comment
        if: ${{ !cancelled() && hashFiles('report.md') != '' }}
        run: gh pr comment "$PULL_REQUEST" --edit-last --create-if-none --body-file report.md
        env:
          PULL_REQUEST: ${{ github.event.number }}
          GH_TOKEN: ${{ github.token }}

      - name: Apply
        if: github.event_name == 'push'
        run: ./each-team.sh terraform apply -input=false -auto-approve

      - name: Find drift
        if: github.event_name == 'schedule'
        run: ./each-team.sh terraform plan -input=false -lock=false -detailed-exitcode
      - name: Check the disks
        if: ${{ !cancelled() && github.event_name == 'schedule' }}
        run: terraform -chdir=disks init -input=false && terraform -chdir=disks plan -input=false
