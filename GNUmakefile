# CONTRIBUTING.md describes the targets.
# The tools (golangci-lint, gofumpt, tfplugindocs) are pinned in internal/tools/go.mod; Go builds
# them on first use, which takes minutes, and keeps them in its cache.

TOOL_MODULE := -modfile=internal/tools/go.mod
TOOL := go tool $(TOOL_MODULE)

default: build

build:
	go build .

# Terraform and OpenTofu both search this mirror, each under its own default hostname.
VERSION := 0.1.0
PLUGIN_DIR := $(if $(filter Windows_NT,$(OS)),$(APPDATA)/terraform.d,$(HOME)/.terraform.d)/plugins
ADDRESSES := registry.terraform.io/kafkastorage/kafkastorage registry.opentofu.org/kafkastorage/kafkastorage
PLATFORM = $(shell go env GOOS)_$(shell go env GOARCH)
BINARY = terraform-provider-kafkastorage_v$(VERSION)$(shell go env GOEXE)

# The same source and Go version give the same binary, so the checksum in a lock file is valid on other machines.
# These settings are part of Go's cache key, so the other targets use them too, and compile nothing a second time.
SHARE_BUILD := build install mirror demo sandbox bench fmt lint generate figures messages
SHARE_BUILD += cover test testacc test-slow test-quick test-versions
$(SHARE_BUILD): export CGO_ENABLED := 0
$(SHARE_BUILD): export GOFLAGS := $(shell go env GOFLAGS) -trimpath
install mirror: flags := -buildvcs=false -ldflags '-s -w -X main.version=$(VERSION)'

# The copy in GOBIN is for dev_overrides.
install: mirror
	go install $(flags) .

# The second address gets a hard link. FOR=terraform or FOR=opentofu writes only one.
mirror:
	first=; for address in $(ADDRESSES); do \
		case $$address in *$(FOR)*) ;; *) continue ;; esac; \
		file="$(PLUGIN_DIR)/$$address/$(VERSION)/$(PLATFORM)/$(BINARY)"; \
		if [ -z "$$first" ]; then go build $(flags) -o "$$file" . && first=$$file; \
		else mkdir -p "$$(dirname "$$file")" && ln -f "$$first" "$$file"; fi || exit; \
	done

uninstall:
	for address in $(ADDRESSES); do rm -rf "$(PLUGIN_DIR)/$$address"; done
	go clean -i .

# Only the command line sets it, because many environments have a NAMESPACE of their own.
NAMESPACE :=

namespace:
	@.ci/namespace "$$NAMESPACE"

# make registry sets this to true. From then on, make generate also adapts the links of the pages that it writes.
IN_REGISTRY := false

registry:
	@.ci/registry

fmt:
	$(TOOL) gofumpt -w .
	.ci/terraform any terraform fmt -recursive examples

# golangci-lint runs go vet and gofumpt too. actionlint is not among the tools because it needs an older YAML module.
lint:
	$(TOOL) golangci-lint run
	go run $(TOOL_MODULE) -exec 'env GOOS=darwin GOFLAGS=-tags=real' internal/tools/vet/main.go ./...
	go run $(TOOL_MODULE) -exec 'env GOOS=windows GOFLAGS=-tags=real' internal/tools/vet/main.go ./...
	go run $(TOOL_MODULE) -exec 'env GOOS=linux GOARCH=386 GOFLAGS=-tags=real' internal/tools/vet/main.go ./...
	go vet .ci/report.go
	go vet -C internal/tools ./...
	go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12 -shellcheck= -pyflakes= \
		.github/workflows/*.yml examples/workflows/*.yml examples/fleet/.github/workflows/*.yml

generate:
	.ci/terraform any $(TOOL) tfplugindocs generate --provider-name kafkastorage
	$(if $(filter true,$(IN_REGISTRY)),.ci/registry)
	.ci/terraform any terraform fmt -recursive examples

figures:
	go run ./internal/cmd/figures docs/images

messages:
	UPDATE_MESSAGES=1 go test -count=1 -run '^TestMessages' ./internal/...

test:
	@.ci/terraform any .ci/test short

testacc test-slow:
	@.ci/terraform any .ci/test all

test-quick:
	@.ci/terraform any .ci/test -tags= -short ./internal/e2e ./...

# go test would discard the counters of the provider processes, so they and the tests write to one folder.
cover: product = $(shell go list -deps -f '{{with .Module}}{{if .Main}}{{$$.ImportPath}}{{end}}{{end}}' . | paste -sd, -)
cover:
	@counters=$$(mktemp -d) && trap 'rm -rf "$$counters"' EXIT && \
	.ci/terraform any .ci/test -timeout 1h -coverpkg=./... -exec "env GOCOVERDIR=$$counters 'GOFLAGS=-trimpath -cover'" \
		$(ARGS) ./internal/e2e ./... -args -test.gocoverdir="$$counters" && \
	go tool covdata textfmt -i "$$counters" -pkg $(product) -o coverage.out
	@go tool cover -func coverage.out | tail -n 1

# These packages share state between goroutines, or are called by those that do. GOFLAGS also puts the race detector
# into the provider that the tests build for Terraform. Terraform shows a race there only as "Plugin did not respond" or
# "Request cancelled". For the report, run make test-race GORACE='halt_on_error=1 log_path=ABSOLUTE_PATH'.
test-race: export GOFLAGS := $(shell go env GOFLAGS) -trimpath -race
test-race: export GORACE := halt_on_error=1 atexit_sleep_ms=0
test-race:
	@.ci/terraform any .ci/test -tags= -short $(addprefix ./internal/,e2e provider accounts kafka/... server report problem)

# Runs the tests that depend on a version: on the oldest and newest Terraform, on OpenTofu, and on older Kafka.
test-versions: test-oldest test-newest test-tofu test-tofu-1.11 test-kafka-2.2.1 test-kafka-2.4.1 test-kafka-3.6.2

# The second command adds the real-broker tests in which Terraform's own features matter: moved and terraform test.
# It also runs the table of deletion protection, which depends on how each version plans a taint.
test-oldest test-newest test-tofu test-tofu-1.11: test-%:
	@.ci/terraform $* .ci/test -tags= -short ./internal/e2e ./internal/accounts
	@.ci/terraform $* .ci/test -run '^TestRealMove|^TestRealModule|^TestProtection_' ./internal/e2e

# Any Kafka version that supports ZooKeeper works here. `make test-slow` runs the same tests on 2.8.
test-kafka-%:
	@TEST_ZOOKEEPER_KAFKA=$* .ci/terraform any .ci/test -run '^TestRealZooKeeper' ./internal/e2e

demo:
	@.ci/terraform any go run ./internal/cmd/demo

PORT := 19192

sandbox:
	@go run ./internal/cmd/sandbox -port $(PORT)

bench:
	@.ci/terraform any go run ./internal/cmd/bench $(ARGS)

.PHONY: default build install mirror uninstall namespace registry fmt lint generate figures messages demo sandbox bench
.PHONY: cover test testacc test-slow test-quick test-race test-versions test-oldest test-newest test-tofu test-tofu-1.11
