// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package topicconfig_test

import (
	"reflect"
	"testing"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

func TestPool_SharesOnlyEqualMaps(t *testing.T) {
	t.Parallel()
	pool := topicconfig.Pool[string]{}
	first := reflect.ValueOf(pool.Share(map[string]string{"a": "1", "b": "2"})).Pointer()

	if reflect.ValueOf(pool.Share(map[string]string{"b": "2", "a": "1"})).Pointer() != first {
		t.Error("an equal map is not shared")
	}
	if got := pool.Share(map[string]string{"a": "2", "b": "1"}); got["a"] != "2" {
		t.Errorf("a different map became %v", got)
	}
}
