// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package e2e_test

import (
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/kafkatest"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/tftest"
)

// One edit narrows the allow resource, and removes the deny resource. The deny ACL must outlast the wildcard.
func TestDocs_DenyIsRemovedAfterTheAllowIsNarrowed(t *testing.T) {
	t.Parallel()
	fake := kafkatest.StartFake(t, tieredFake())
	w := tftest.WithProvider(t, plainKafka(fake))
	w.ApplyConfig(blockWith(docs("guides/access.md"), "analytics_denied"))
	before := listACLs(t, fake)

	w.Write(tftest.Access("analytics", "User:analytics", tftest.ReadTopics("orders")))
	repair := fake.Fail(t, kafkatest.Fault{Request: "CreateACLs", Code: "CLUSTER_AUTHORIZATION_FAILED"})
	w.Apply(tftest.Failure)
	if got := listACLs(t, fake); got != before {
		t.Errorf("after the failed apply, the ACLs are\n%swant\n%s", got, before)
	}

	repair()
	w.Apply(tftest.Success)
	kafkatest.ExpectACLs(t, fake, "User:analytics * ALLOW READ TOPIC LITERAL orders")
}
