// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package providerconfig

import (
	"fmt"
	"net"
	"net/netip"
	"regexp"
	"strconv"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
)

const serversArgument = "bootstrap_servers"

// serverText matches one server in a list: a bracketed IPv6 address, or the text between commas, semicolons, quotes and
// list brackets.
var serverText = regexp.MustCompile(`\[[0-9a-fA-F]*:[0-9a-fA-F]*:[^]]*](:[0-9]+)?|[^][,;\s"']+`)

// withScheme matches a server as a broker's listeners spell it.
var withScheme = regexp.MustCompile(`^\w+://([\w.-]+:[0-9]{1,5})/?$`)

// credentialName matches a property or option whose value may follow as a word of its own.
var credentialName = regexp.MustCompile(`(?i)pass|pwd|secret|key|token`)

// servers reads the bootstrap servers as host:port. If they are set, but have no host, unusable names their argument or
// variable. That only fails a run that needs the cluster.
func (r *settingsReader) servers() (servers []string, unusable string) {
	entries := r.list(serversArgument)
	if strings.Contains(strings.Join(entries, ","), "@") {
		r.invalidUnquoted(serversArgument, "host:port, without a user or password. Put those into the sasl block")
		return nil, ""
	}

	for i, entry := range entries {
		found, ok := parseServers(entry)
		if !ok {
			r.invalidServer(i+1, entry)
			return nil, ""
		}
		servers = append(servers, found...)
	}

	if len(entries) > 0 && len(servers) == 0 {
		return nil, r.origin(serversArgument)
	}
	return servers, ""
}

func (r *settingsReader) invalidServer(position int, entry string) {
	fix := "The port is at most 65535, and credentials belong in the sasl block. " + ValueNotShown
	if match := withScheme.FindStringSubmatch(entry); match != nil {
		if servers, _ := parseServers(match[1]); len(servers) > 0 {
			fix = fmt.Sprintf("Change it to %q.", servers[0])
		}
	}

	r.diags.AddError(titleInvalid, fmt.Sprintf("Entry %d of %s must be host:port, without a scheme or parameters. %s",
		position, r.origin(serversArgument), fix))
}

// parseServers returns the servers in one entry of the list, or false if one is malformed.
//
// A word that cannot be a host, such as "password=", is skipped, because the other servers still reach the cluster.
// If it names a credential, a later word is only taken for a server if it has a port.
func parseServers(entry string) (servers []string, ok bool) {
	needsPort := false
	for _, word := range serverText.FindAllString(entry, -1) {
		host, port, err := net.SplitHostPort(word)
		hasPort := err == nil
		if !hasPort {
			host, port = hostAndPort(word)
		}

		switch _, err := strconv.ParseUint(port, 10, 16); {
		case err != nil || host == "" || strings.Contains(host, "/"):
			return nil, false
		case !conn.IsHost(host):
			needsPort = needsPort || credentialName.MatchString(word)
		case hasPort || !needsPort:
			servers = append(servers, net.JoinHostPort(host, port))
		}
	}
	return servers, true
}

// hostAndPort splits a server that has no port, or an IPv6 address without brackets. The last group of such an address
// is taken as the port if the whole is not a valid address, or if it is one of Kafka's usual ports.
func hostAndPort(server string) (host, port string) {
	host = strings.Trim(server, "[]")
	_, isHost := netip.ParseAddr(host)
	at := strings.LastIndex(host, ":")
	isWholeAddress := at >= 0 && isHost == nil && !strings.HasPrefix(host[at:], ":909")
	if at < 0 || host != server || isWholeAddress {
		return host, "9092"
	}

	return host[:at], host[at+1:]
}
