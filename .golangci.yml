version: "2"

run:
  build-tags:
    - real

issues:
  max-issues-per-linter: 0
  max-same-issues: 0

formatters:
  enable:
    - gofumpt
  settings:
    gofumpt:
      module-path: github.com/kafkastorage/terraform-provider-kafkastorage

linters:
  default: none
  enable:
    - copyloopvar
    - durationcheck
    - errcheck
    - exhaustive
    - forbidigo
    - forcetypeassert
    - gocognit
    - godoclint
    - godot
    - goheader
    - govet
    - ineffassign
    - lll
    - makezero
    - misspell
    - nilerr
    - nolintlint
    - predeclared
    - staticcheck
    - unconvert
    - unparam
    - unused
    - usetesting
  exclusions:
    generated: strict
    presets:
      - std-error-handling
    rules:
      - path: _test\.go # loops over tables of cases score high without being hard to follow
        linters: [gocognit]
  settings:
    exhaustive:
      default-signifies-exhaustive: true
    forbidigo:
      forbid:
        - pattern: ^testing\.Short$
          msg: use testenv.SkipShort, because the slow pass of .ci/run only runs the tests that it has skipped
      min-complexity: 20
    godoclint:
      default: basic
      enable:
        - require-pkg-doc
    goheader:
      template: |-
        Copyright (c) The terraform-provider-kafkastorage Authors
        SPDX-License-Identifier: MPL-2.0
    lll:
      line-length: 120
      tab-width: 4
    nolintlint:
      require-explanation: true
      require-specific: true
    predeclared:
      ignore:
        - real # the name of a test tier
    usetesting:
      os-temp-dir: true
