// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import (
	"errors"
	"net"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
)

// isTurnedAway reports whether Amazon MSK rejected a login that may succeed when it is repeated: because it throttles
// new connections (twmb/franz-go, issue 109), or because the credentials are about to expire (issue 731). Only the text
// tells these from wrong credentials.
func isTurnedAway(err error) bool {
	if !errors.Is(err, kerr.SaslAuthenticationFailed) {
		return false
	}
	return mentions("Too many connects")(err) || mentions("Session too short")(err)
}

// turnedAwayLogins counts the logins that a broker has turned away.
type turnedAwayLogins struct{ atomic.Int64 }

// OnBrokerConnect is called by the client library after each connection attempt, including authentication.
func (l *turnedAwayLogins) OnBrokerConnect(_ kgo.BrokerMetadata, _ time.Duration, _ net.Conn, err error) {
	if isTurnedAway(err) {
		l.Add(1)
	}
}
