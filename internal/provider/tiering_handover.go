// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"slices"
	"sync"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/topicconfig"
)

// handover keeps a topic's two resources from undoing each other when one apply moves settings from the topic's config
// to a tiered storage resource. Without a reference between them, Terraform applies them in any order, or at once.
// Each resource holds the lock while it changes the settings.
type handover struct {
	sync.Mutex
	// isComplete is set once the topic has the settings of the tiered storage resource.
	isComplete bool
}

// lockHandover returns the handover of a topic, which the caller must unlock.
func (s *session) lockHandover(topic string) *handover {
	stored, _ := s.handovers.LoadOrStore(topic, &handover{})
	h, _ := stored.(*handover)
	h.Lock()
	return h
}

// leftToTopic omits from a topic's change the removal of settings that the tiered storage resource has taken over.
func (h *handover) leftToTopic(change topicconfig.Alteration) topicconfig.Alteration {
	change.Remove = slices.DeleteFunc(slices.Clone(change.Remove), func(key string) bool {
		_, isTieredSetting := tieredAttributes[key]
		return h.isComplete && isTieredSetting
	})
	return change
}
