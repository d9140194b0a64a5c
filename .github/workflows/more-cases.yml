name: More random cases

# The tests are seeded, so the same KAFKASTORAGE_CASES and RAPID_SEED reproduce a failure.
on:
  schedule:
    - cron: "17 3 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  cases:
    name: ${{ matrix.package }}
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        include:
          - { package: e2e, cases: 60 }
          - { package: accounts, cases: 126 }
          - { package: storagelimit, cases: 5000 } # without -short, the sweep always plays 20,000
    env:
      KAFKASTORAGE_CASES: ${{ matrix.cases }}
      RAPID_SEED: ${{ github.run_number }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version: 1.26.x
          check-latest: true
      - run: echo "KAFKASTORAGE_CASES=$KAFKASTORAGE_CASES RAPID_SEED=$RAPID_SEED"
      - run: .ci/terraform any .ci/test -timeout 3h -skip TestDocs ./internal/${{ matrix.package }}
