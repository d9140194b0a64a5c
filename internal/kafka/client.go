// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/measurement"
)

// DefaultRequestTimeout applies if no request timeout is configured.
const DefaultRequestTimeout = 30 * time.Second

// softwareName identifies the client to brokers (KIP-511).
const softwareName = "terraform-provider-kafkastorage"

// Config configures the connection to a cluster.
type Config struct {
	// Servers are bootstrap servers as host:port; at least one.
	Servers []string
	// ClientID appears in the brokers' logs and quotas.
	ClientID string
	// Version is the provider's version, sent as software version.
	Version string
	// RequestTimeout is the deadline of each request; 0 means [DefaultRequestTimeout].
	RequestTimeout time.Duration
	// TLS is nil for plaintext connections.
	TLS *TLS
	// SASL is nil if the client does not use SASL authentication.
	SASL *SASL
	// Proxy carries all broker connections; nil connects directly.
	Proxy *Proxy
	// TopicPrefix is the common prefix of the user's topics, if any.
	TopicPrefix string
	// Dial replaces the network, for tests. nil dials TCP.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// Logger receives every request, wait and retry, without secrets. nil disables logging.
	Logger *slog.Logger
}

// Client is a client for one cluster. It is safe for concurrent use.
type Client struct {
	config Config
	tls    *tls.Config // nil for plaintext
	kgo    *kgo.Client
	log    *eventLog

	bootstrap bootstrap
	seeds     seeds
	failure   lastFailure
	lost      lostResponses
	throttles throttles
	history
	// validation is canceled when the controller mutation quota throttles a validate-only request.
	validation     context.Context
	stopValidation context.CancelFunc

	snapshot      once[*Snapshot]
	describesAll  once[bool]
	seesPrefix    once[bool]
	capabilities  once[Capabilities]
	reassignments once[map[string][]Reassignment]
	elsewhere     once[map[string]string]
	disks         once[measurement.Disks]
	deletesAny    once[bool]
	groups        once[consumerGroups]
	offsets       once[map[string][]measurement.Offsets]
}

// New returns a client, or an error if the configuration is invalid. It does not connect.
func New(config Config) (*Client, error) {
	if config.RequestTimeout <= 0 {
		config.RequestTimeout = DefaultRequestTimeout
	}
	if config.Logger == nil {
		config.Logger = slog.New(slog.DiscardHandler)
	}

	client := &Client{
		config: config, bootstrap: bootstrap{done: make(chan struct{})},
		log: &eventLog{config.Logger, config.secrets()},
	}

	client.validation, client.stopValidation = context.WithCancel(context.Background())
	if config.TLS != nil {
		var err error
		if client.tls, err = config.TLS.config(); err != nil {
			return nil, fmt.Errorf("configuring TLS: %w", err)
		}
	}

	options := []kgo.Opt{
		kgo.SeedBrokers(config.Servers...),
		kgo.ClientID(config.ClientID),
		kgo.SoftwareNameAndVersion(softwareName, softwareVersion(config.Version)),
		kgo.Dialer(client.dial),
		// The library's minimum is 100 ms.
		kgo.RequestTimeoutOverhead(max(100*time.Millisecond, config.RequestTimeout/6)),
		// Load balancers may close a connection at any time.
		kgo.AlwaysRetryEOF(),
		kgo.DisableClientMetrics(),
		kgo.WithHooks(&client.failure, &client.lost, &client.throttles, client.log),
		kgo.WithLogger(client.log),
	}

	if config.SASL != nil {
		mechanism, err := config.saslMechanism()
		if err != nil {
			return nil, fmt.Errorf("configuring SASL: %w", err)
		}
		options = append(options, kgo.SASL(mechanism))
	}

	var err error
	if client.kgo, err = kgo.NewClient(options...); err != nil {
		return nil, fmt.Errorf("configuring the Kafka client: %w", err)
	}

	return client, nil
}

// Close closes all connections.
func (c *Client) Close() {
	c.kgo.Close()
}

// softwareVersion sanitizes a version for brokers, which accept letters, digits, dots and dashes, with a letter or
// digit at both ends (KIP-511).
func softwareVersion(version string) string {
	kept := strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r == '.' || r == '-' {
			return r
		}
		return '-'
	}, version)
	if kept = strings.Trim(kept, ".-"); kept == "" {
		return "dev"
	}

	return kept
}
