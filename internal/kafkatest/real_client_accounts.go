// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"context"
	"errors"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

// NewSASLClient returns a client for a program other than a test. It stays open until that program ends.
func NewSASLClient(servers []string, user, password string) (*RealClient, error) {
	client, err := kgo.NewClient(kgo.SeedBrokers(servers...),
		kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism()))
	if err != nil {
		return nil, err
	}
	return &RealClient{admin: kadm.NewClient(client), kafka: client}, nil
}

func readACL(principal, topic string) *kadm.ACLBuilder {
	return kadm.NewACLs().Allow(principal).AllowHosts("*").Operations(kadm.OpRead).
		Topics(topic).ResourcePatternType(kadm.ACLPatternLiteral)
}

// GrantRead creates the ACL that allows a principal to read a topic.
func (c *RealClient) GrantRead(ctx context.Context, principal, topic string) error {
	results, err := c.admin.CreateACLs(ctx, readACL(principal, topic))
	if err != nil {
		return err
	}
	return results[0].Err
}

// RevokeRead deletes the ACL of [RealClient.GrantRead].
func (c *RealClient) RevokeRead(ctx context.Context, principal, topic string) error {
	results, err := c.admin.DeleteACLs(ctx, readACL(principal, topic))
	if err != nil {
		return err
	}
	return results[0].Err
}

// MayRead reports whether the ACL of [RealClient.GrantRead] exists.
func (c *RealClient) MayRead(ctx context.Context, principal, topic string) (bool, error) {
	results, err := c.admin.DescribeACLs(ctx, readACL(principal, topic))
	if err != nil {
		return false, err
	}
	return len(results[0].Described) > 0, results[0].Err
}

// SetPassword creates or overwrites a user's SCRAM-SHA-512 credential.
func (c *RealClient) SetPassword(ctx context.Context, user, password string) error {
	results, err := c.admin.AlterUserSCRAMs(ctx, nil,
		[]kadm.UpsertSCRAM{{User: user, Mechanism: kadm.ScramSha512, Iterations: 4096, Password: password}})
	return errors.Join(err, results.Error())
}

// DeletePassword deletes a user's SCRAM-SHA-512 credential.
func (c *RealClient) DeletePassword(ctx context.Context, user string) error {
	results, err := c.admin.AlterUserSCRAMs(ctx, []kadm.DeleteSCRAM{{User: user, Mechanism: kadm.ScramSha512}}, nil)
	return errors.Join(err, results.Error())
}

// HasPassword reports whether a user has a SCRAM credential.
func (c *RealClient) HasPassword(ctx context.Context, user string) (bool, error) {
	users, err := c.admin.DescribeUserSCRAMs(ctx)
	return len(users[user].CredInfos) > 0, err
}

// SetRate sets one rate of a user's client quota.
func (c *RealClient) SetRate(ctx context.Context, user, rate string, value float64) error {
	return c.alterQuota(ctx, user, kadm.AlterClientQuotaOp{Key: rate, Value: value})
}

// DeleteRate removes one rate of a user's client quota.
func (c *RealClient) DeleteRate(ctx context.Context, user, rate string) error {
	return c.alterQuota(ctx, user, kadm.AlterClientQuotaOp{Key: rate, Remove: true})
}

func (c *RealClient) alterQuota(ctx context.Context, user string, change kadm.AlterClientQuotaOp) error {
	results, err := c.admin.AlterClientQuotas(ctx, []kadm.AlterClientQuotaEntry{{
		Entity: kadm.ClientQuotaEntity{{Type: "user", Name: &user}}, Ops: []kadm.AlterClientQuotaOp{change},
	}})
	if err != nil {
		return err
	}
	return results[0].Err
}

// Rates returns the rates of a user's client quota.
func (c *RealClient) Rates(ctx context.Context, user string) (map[string]float64, error) {
	quotas, err := c.admin.DescribeClientQuotas(ctx, true,
		[]kadm.DescribeClientQuotaComponent{{Type: "user", MatchName: &user}})

	rates := map[string]float64{}
	for _, quota := range quotas {
		for _, rate := range quota.Values {
			rates[rate.Key] = rate.Value
		}
	}
	return rates, err
}
