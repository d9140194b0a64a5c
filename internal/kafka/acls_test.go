// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafka

import (
	"errors"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/access"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafka/conn"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
)

// clientWithResponse connects to a fake cluster that returns the same response to every request of its kind.
func clientWithResponse(t *testing.T, response kmsg.Response) *Client {
	t.Helper()
	fake := kafkatest.StartFake(t, kafkatest.FakeOptions{})
	fake.Cluster.ControlKey(response.Key(), func(request kmsg.Request) (kmsg.Response, error, bool) {
		fake.Cluster.KeepControl()
		response.SetVersion(request.GetVersion())
		return response, nil, true
	})

	client, err := New(conn.Config{Servers: strings.Split(fake.Bootstrap(), ",")}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

func TestACLs_DeleteReportsTheErrorOfASingleACL(t *testing.T) {
	t.Parallel()
	client := clientWithResponse(t, &kmsg.DeleteACLsResponse{Results: []kmsg.DeleteACLsResponseResult{{
		MatchingACLs: []kmsg.DeleteACLsResponseResultMatchingACL{{
			ErrorCode: kerr.UnknownServerError.Code, ErrorMessage: kmsg.StringPtr("session expired"),
		}},
	}}})

	err := client.ACLs.Delete(t.Context(), access.NewSet(access.ACL{Operation: "read"}))
	if !errors.Is(err, kerr.UnknownServerError) || !strings.Contains(err.Error(), "session expired") {
		t.Errorf("got %v, want the broker's error", err)
	}
}
