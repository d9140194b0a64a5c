// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package tfrun

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/plan"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/providerconfig"
)

// ConnectionProblem explains why the cluster cannot be reached or read. Connection failures are classified in
// kafka/conn/dial.go. Provider arguments are named in the text, because Terraform would resolve an attribute
// path against the current resource.
func ConnectionProblem(err error, settings providerconfig.Settings) problem.Problem {
	return describeConnectionFailure(err, settings).Shared()
}

func describeConnectionFailure(err error, settings providerconfig.Settings) problem.Problem {
	var (
		response    *kafka.Error
		unsupported *conn.UnsupportedError
		failed      *conn.ConnectError
	)
	switch {
	case errors.Is(err, ErrNoServers) && settings.UnusableServers != "":
		return problem.Errorf("", "No Kafka cluster is configured",
			"%s has no valid host. Set it to host:port, and put any credentials into the sasl block. %s",
			settings.UnusableServers, providerconfig.ValueNotShown)
	case errors.Is(err, ErrNoServers):
		return problem.Errorf("", "No Kafka cluster is configured",
			"Set bootstrap_servers in the provider block%s.", providerconfig.EnvironmentHint("bootstrap_servers"))
	case errors.Is(err, context.Canceled):
		return problem.Errorf("", titleInterrupted,
			"The run was canceled while the provider waited for Kafka. Plan again to see the current state.")
	case errors.As(err, &unsupported):
		return problem.Errorf("", plan.TitleTooOld,
			"Upgrade the brokers: the cluster at %s does not support %s requests. The provider needs Kafka 2.2 or "+
				"later, and 2.4 for every change of a topic.",
			strings.Join(settings.Kafka.Servers, ", "), unsupported.Request)
	case errors.As(err, &response):
		return problem.Problem{
			Title:  "Kafka cluster cannot be read",
			Detail: strings.TrimSpace(problem.Sentence(response) + "\n" + settings.MissingPermission(err)),
		}
	case errors.As(err, &failed):
		return describeConnectError(failed, settings)
	}

	found := problem.Errorf("", "Kafka cluster cannot be reached", "%v.", err)
	if errors.Is(err, context.DeadlineExceeded) {
		found.Detail += "\nCheck the brokers' logs. If the brokers are only slow, raise request_timeout."
	}
	return found
}

func describeConnectError(failed *conn.ConnectError, settings providerconfig.Settings) problem.Problem {
	full, brief := failed.Fix, failed.Fix
	if failed.Setting != "" {
		full += fmt.Sprintf("\nProvider argument: %s%s.", failed.Setting,
			providerconfig.EnvironmentHint(failed.Setting))
		brief += fmt.Sprintf(" Provider argument: %s.", failed.Setting)
	}
	if settings.IgnoresAllProxy && failed.IsNetwork() {
		full += "\nThe provider ignores ALL_PROXY. To connect through a SOCKS5 proxy, set proxy_url."
	}

	tried := fmt.Sprintf("Tried %s %s", failed.Server, describeConnection(settings.Kafka))
	return problem.Problem{
		Title:  failed.Title,
		Detail: fmt.Sprintf("%s\n\n%s: %s", full, tried, failed.Detail),
		Brief:  fmt.Sprintf("%s\n%s. %s", brief, tried, problem.SeeOtherError),
	}
}

const titleInterrupted = "Request to Kafka was interrupted"

// InterruptedWrite explains a write that ended with [context.Canceled], as after Ctrl-C. action completes "the request
// to".
func InterruptedWrite(action string) problem.Problem {
	return problem.Errorf("", titleInterrupted,
		"The run was canceled, but Kafka may have executed the request to %s. Plan again to see the current state.",
		action)
}

// describeConnection describes the TLS, SASL and proxy settings of a connection.
func describeConnection(config conn.Config) string {
	text := "with TLS"
	if config.TLS == nil {
		text = "without TLS"
	}

	if auth := config.SASL; auth != nil {
		text += ", with SASL " + auth.Mechanism.ProtocolName()
		if auth.MayShowUsername() {
			text += fmt.Sprintf(" as %q", auth.Username)
		} else if auth.Username != "" {
			text += " (sasl.username is not shown, because it may contain a secret: check that it is only the name)"
		}
	}

	if config.Proxy != nil {
		text += ", through the proxy " + config.Proxy.Address
	}

	return text
}

// ErrNoServers means that the provider has no bootstrap servers.
var ErrNoServers = errors.New("no bootstrap servers are configured")

// ClusterUnknown is the error of a read while the provider configuration is unknown.
func ClusterUnknown() diag.Diagnostic {
	return diag.NewErrorDiagnostic("Kafka cluster is not known yet",
		"The provider configuration depends on values that are unknown until apply. In a data source, set wait_for "+
			"to one of those values. Otherwise, first apply the resources that they come from, for example with "+
			"-target.")
}
