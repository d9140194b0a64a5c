// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

// Auditor reads the ACLs, credentials and quotas of a cluster independently of the provider's code.
type Auditor struct {
	tb      testing.TB
	servers []string
	client  *kgo.Client
}

// NewAuditor connects to a listener without authentication.
func NewAuditor(tb testing.TB, bootstrap string) *Auditor {
	tb.Helper()
	servers := strings.Split(bootstrap, ",")
	return &Auditor{tb, servers, newClient(tb, servers)}
}

// NewSASLAuditor connects to a SASL listener as [UserRoot].
func NewSASLAuditor(tb testing.TB, bootstrap string) *Auditor {
	tb.Helper()
	servers, root := strings.Split(bootstrap, ","), plain.Auth{User: UserRoot, Pass: Password(UserRoot)}
	return &Auditor{tb, servers, newClient(tb, servers, kgo.SASL(root.AsMechanism()))}
}

// Produce writes one record.
func (a *Auditor) Produce(topic string) {
	a.tb.Helper()
	if err := a.client.ProduceSync(a.tb.Context(), &kgo.Record{Topic: topic}).FirstErr(); err != nil {
		a.tb.Fatal(err)
	}
}

// Client returns a client that uses the auditor's connections to change the cluster outside Terraform.
func (a *Auditor) Client() *RealClient {
	return &RealClient{admin: kadm.NewClient(a.client), kafka: a.client}
}

// ACLs returns all ACLs, sorted and formatted like "User:app * ALLOW READ TOPIC LITERAL orders".
func (a *Auditor) ACLs() []string {
	a.tb.Helper()
	acls, err := listACLs(a.tb.Context(), a.client)
	a.check(err)
	return acls
}

// ACLs is [Auditor.ACLs] over a temporary connection.
func ACLs(ctx context.Context, bootstrap string) ([]string, error) {
	client, err := kgo.NewClient(kgo.SeedBrokers(strings.Split(bootstrap, ",")...))
	if err != nil {
		return nil, err
	}
	defer client.Close()
	return listACLs(ctx, client)
}

func listACLs(ctx context.Context, client *kgo.Client) ([]string, error) {
	request := kmsg.NewPtrDescribeACLsRequest()
	request.ResourceType, request.ResourcePatternType = kmsg.ACLResourceTypeAny, kmsg.ACLResourcePatternTypeAny
	request.Operation, request.PermissionType = kmsg.ACLOperationAny, kmsg.ACLPermissionTypeAny
	response, err := request.RequestWith(ctx, client)
	if err != nil {
		return nil, err
	}

	var acls []string
	for _, resource := range response.Resources {
		for _, acl := range resource.ACLs {
			acls = append(acls, fmt.Sprintf("%s %s %v %v %v %v %s", acl.Principal, acl.Host, acl.PermissionType,
				acl.Operation, resource.ResourceType, resource.ResourcePatternType, resource.ResourceName))
		}
	}
	slices.Sort(acls)
	return acls, kerr.ErrorForCode(response.ErrorCode)
}

// Credentials returns all SCRAM credentials, sorted and formatted like "orders SCRAM-SHA-512 4096".
func (a *Auditor) Credentials() []string {
	a.tb.Helper()
	users, err := kadm.NewClient(a.client).DescribeUserSCRAMs(a.tb.Context())
	a.check(err)

	var credentials []string
	for name, user := range users {
		for _, info := range user.CredInfos {
			credentials = append(credentials, fmt.Sprintf("%s %v %d", name, info.Mechanism, info.Iterations))
		}
	}
	slices.Sort(credentials)
	return credentials
}

// Quotas returns all rates, sorted and formatted like "{user=orders} producer_byte_rate 1000".
func (a *Auditor) Quotas() []string {
	a.tb.Helper()
	quotas, err := kadm.NewClient(a.client).DescribeClientQuotas(a.tb.Context(), false, nil)
	a.check(err)

	var rates []string
	for _, quota := range quotas {
		for _, rate := range quota.Values {
			rates = append(rates, fmt.Sprintf("%v %s %v", quota.Entity, rate.Key, rate.Value))
		}
	}
	slices.Sort(rates)
	return rates
}

// Authenticates reports whether the listener accepts a SCRAM-SHA-512 password.
func (a *Auditor) Authenticates(user, password string) bool {
	a.tb.Helper()
	mechanism := scram.Auth{User: user, Pass: password}.AsSha512Mechanism()
	client, err := kgo.NewClient(kgo.SeedBrokers(a.servers[0]), kgo.SASL(mechanism))
	a.check(err)
	defer client.Close()

	_, err = client.SeedBrokers()[0].Request(a.tb.Context(), kmsg.NewPtrMetadataRequest())
	return err == nil
}

func (a *Auditor) check(err error) {
	a.tb.Helper()
	if err != nil {
		a.tb.Fatalf("kafkatest: %v", err)
	}
}

// Allowed returns a user's authorized operations on each topic, as reported by the broker.
func (r *Real) Allowed(tb testing.TB, user string, topics ...string) map[string][]string {
	tb.Helper()
	mechanism := plain.Auth{User: user, Pass: Password(user)}.AsMechanism()
	client := newClient(tb, []string{r.Security(tb).Address(ListenerSASL)}, kgo.SASL(mechanism))
	request := kmsg.NewPtrMetadataRequest()
	request.IncludeTopicAuthorizedOperations = true
	for _, topic := range topics {
		request.Topics = append(request.Topics, kmsg.MetadataRequestTopic{Topic: &topic})
	}
	response, err := request.RequestWith(tb.Context(), client)
	if err != nil {
		tb.Fatalf("kafkatest: metadata: %v", err)
	}
	allowed := map[string][]string{}
	for _, topic := range response.Topics {
		for code := kmsg.ACLOperationRead; topic.ErrorCode == 0 && code <= kmsg.ACLOperationAlterConfigs; code++ {
			if topic.AuthorizedOperations&(1<<code) != 0 {
				allowed[*topic.Topic] = append(allowed[*topic.Topic], strings.ToLower(code.String()))
			}
		}
		slices.Sort(allowed[*topic.Topic])
	}
	return allowed
}

// ExpectObjects compares a list from a [Auditor].
func ExpectObjects(tb testing.TB, got []string, want ...string) {
	tb.Helper()
	if diff := cmp.Diff(slices.Sorted(slices.Values(want)), got, cmpopts.EquateEmpty()); diff != "" {
		tb.Fatalf("cluster (-want +got):\n%s", diff)
	}
}

// ExpectACLs asserts all ACLs of a cluster.
func ExpectACLs(tb testing.TB, c interface{ Bootstrap() string }, want ...string) {
	tb.Helper()
	ExpectObjects(tb, NewAuditor(tb, c.Bootstrap()).ACLs(), want...)
}
