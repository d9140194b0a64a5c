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

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/quota"
)

// DefaultRequestTimeout is the deadline of a request where none is configured.
const DefaultRequestTimeout = 30 * time.Second

// softwareName is how the client introduces itself to brokers (KIP-511).
const softwareName = "terraform-provider-kafkastorage"

// Config says how to reach a cluster.
type Config struct {
	// Servers are bootstrap servers as host:port; at least one.
	Servers []string
	// ClientID appears in the brokers' logs and quotas.
	ClientID string
	// Version is the provider's version, sent as software version.
	Version string
	// RequestTimeout is the deadline of each request; 0 means [DefaultRequestTimeout].
	RequestTimeout time.Duration
	// TLS encrypts the connections; nil does not.
	TLS *TLS
	// SASL logs in; nil does not.
	SASL *SASL
	// Proxy carries all broker connections; nil connects directly.
	Proxy *Proxy
	// TopicPrefix is what the names of the user's own topics begin with; empty: any.
	TopicPrefix string
	// Dial replaces the network, for tests. nil dials TCP.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// Logger is told of each request, wait and retry; nil logs nothing. No secret is written to it.
	Logger *slog.Logger
}

// Client reaches one cluster. It is safe for concurrent use; making one does no I/O.
type Client struct {
	config Config
	tls    *tls.Config // nil for plaintext
	kgo    *kgo.Client
	log    *eventLog

	opening   opening
	seeds     seeds
	failure   lastFailure
	lost      lostAnswers
	throttles throttles
	history
	// asking ends when the quota for changes holds back a question with validate-only.
	asking     context.Context
	stopAsking context.CancelFunc

	snapshot     once[*Snapshot]
	seesAll      once[bool]
	seesPrefix   once[bool]
	mayAlter     once[bool]
	capabilities once[Capabilities]
	moves        once[map[string][]Move]
	elsewhere    once[map[string]string]
	disks        once[quota.Disks]
	deletesAny   once[bool]
	offsets      once[map[string][]quota.Offsets]
}

// New makes a client. The error says what is wrong with the configuration.
func New(config Config) (*Client, error) {
	if config.RequestTimeout <= 0 {
		config.RequestTimeout = DefaultRequestTimeout
	}
	if config.Logger == nil {
		config.Logger = slog.New(slog.DiscardHandler)
	}
	client := &Client{
		config: config, opening: opening{done: make(chan struct{})}, log: &eventLog{config.Logger, config.secrets()},
	}
	client.asking, client.stopAsking = context.WithCancel(context.Background())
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
		// 100 ms are the least that the library takes.
		kgo.RequestTimeoutOverhead(max(100*time.Millisecond, config.RequestTimeout/6)),
		// Load balancers close connections at will.
		kgo.AlwaysRetryEOF(),
		kgo.DisableClientMetrics(),
		kgo.WithHooks(&client.failure, &client.lost, &client.throttles, client.log),
		kgo.WithLogger(client.log),
	}
	if config.SASL != nil {
		mechanism, err := config.login()
		if err != nil {
			return nil, fmt.Errorf("configuring the login: %w", err)
		}
		options = append(options, kgo.SASL(mechanism))
	}
	var err error
	if client.kgo, err = kgo.NewClient(options...); err != nil {
		return nil, fmt.Errorf("configuring the Kafka client: %w", err)
	}
	return client, nil
}

// Close ends all connections.
func (c *Client) Close() {
	c.kgo.Close()
}

// softwareVersion keeps what brokers accept as a version (KIP-511): letters,
// digits, dots and dashes, beginning and ending with a letter or digit.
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
