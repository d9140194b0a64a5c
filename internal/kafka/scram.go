// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"context"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	"errors"
	"slices"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Credential is what lets a user log in with SCRAM. Kafka shows neither its password nor a hash of it.
type Credential struct {
	User       string
	Mechanism  string // SCRAM-SHA-256 or SCRAM-SHA-512
	Iterations int64
}

// scramMechanisms are the mechanisms by their numbers in requests (KIP-554).
var scramMechanisms = []string{1: "SCRAM-SHA-256", 2: "SCRAM-SHA-512"}

func (c Credential) mechanism() int8 { return int8(slices.Index(scramMechanisms, c.Mechanism)) }

// Credentials lists the credentials of a user, or of all users for "".
func (c *Client) Credentials(ctx context.Context, user string) ([]Credential, error) {
	request := kmsg.NewPtrDescribeUserSCRAMCredentialsRequest()
	if user != "" {
		request.Users = []kmsg.DescribeUserSCRAMCredentialsRequestUser{{Name: user}}
	}
	response, broker, err := answerTo[*kmsg.DescribeUserSCRAMCredentialsResponse](ctx, c, request)
	if err == nil {
		err = newError("DescribeUserScramCredentials", "", response.ErrorCode, response.ErrorMessage, broker)
	}
	if err != nil {
		return nil, err
	}
	var credentials []Credential
	for _, of := range response.Results {
		err := newError("DescribeUserScramCredentials", "", of.ErrorCode, of.ErrorMessage, broker)
		if err != nil && !errors.Is(err, kerr.ResourceNotFound) {
			return nil, err
		}
		for _, info := range of.CredentialInfos {
			if at := int(info.Mechanism); at > 0 && at < len(scramMechanisms) {
				credentials = append(credentials, Credential{of.User, scramMechanisms[at], int64(info.Iterations)})
			}
		}
	}
	return credentials, nil
}

// SetCredential creates a credential, or replaces it in place: connections that are open stay so. Kafka gets the salted
// hash of the password that RFC 5802 defines.
func (c *Client) SetCredential(ctx context.Context, credential Credential, password string) error {
	change := kmsg.AlterUserSCRAMCredentialsRequestUpsertion{
		Name: credential.User, Mechanism: credential.mechanism(), Iterations: int32(credential.Iterations),
		Salt: []byte(rand.Text()),
	}
	hash, size := sha512.New, sha512.Size
	if credential.Mechanism == scramMechanisms[1] {
		hash, size = sha256.New, sha256.Size
	}
	var err error
	change.SaltedPassword, err = pbkdf2.Key(hash, password, change.Salt, int(credential.Iterations), size)
	if err != nil {
		return err
	}
	request := kmsg.NewPtrAlterUserSCRAMCredentialsRequest()
	request.Upsertions = append(request.Upsertions, change)
	return c.alterCredential(ctx, request)
}

// DeleteCredential deletes a credential. One that does not exist is no error.
func (c *Client) DeleteCredential(ctx context.Context, credential Credential) error {
	request := kmsg.NewPtrAlterUserSCRAMCredentialsRequest()
	request.Deletions = append(request.Deletions,
		kmsg.AlterUserSCRAMCredentialsRequestDeletion{Name: credential.User, Mechanism: credential.mechanism()})
	if err := c.alterCredential(ctx, request); !errors.Is(err, kerr.ResourceNotFound) {
		return err
	}
	return nil
}

// alterCredential sends one change: Kafka refuses a request that names a user twice (ScramControlManager, 4.4).
func (c *Client) alterCredential(ctx context.Context, request *kmsg.AlterUserSCRAMCredentialsRequest) error {
	return c.write(ctx, 1, func(ctx context.Context) error {
		response, broker, err := answerTo[*kmsg.AlterUserSCRAMCredentialsResponse](ctx, c, request)
		if err != nil {
			return err
		}
		if len(response.Results) != 1 {
			return anotherKind(request)
		}
		result := response.Results[0]
		return newError("AlterUserScramCredentials", "", result.ErrorCode, result.ErrorMessage, broker)
	})
}

// MayAlterCluster reports whether the principal may change credentials and ACLs, which Kafka cannot be asked with
// validate-only. Where brokers do not tell, the answer is yes.
func (c *Client) MayAlterCluster(ctx context.Context) (bool, error) {
	return c.mayAlter.get(func() (bool, error) {
		rights, told, err := c.rightsOnCluster(ctx)
		return !told || rights.Grants(OperationAlter), err
	})
}
