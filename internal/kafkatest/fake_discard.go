// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// DiscardSettings makes the cluster acknowledge and discard a topic's settings, on both creation and update. Some
// services treat unsupported settings this way.
func (f *Fake) DiscardSettings(topic string) (stop func()) {
	var stopped atomic.Bool
	forget := func(request kmsg.Request) (kmsg.Response, error, bool) {
		f.Cluster.KeepControl()
		if stopped.Load() || validateOnly(request) {
			return nil, nil, false
		}

		switch r := request.(type) {
		case *kmsg.IncrementalAlterConfigsRequest:
			for i := range r.Resources {
				if r.Resources[i].ResourceName == topic {
					r.Resources[i].Configs = nil
				}
			}
		case *kmsg.CreateTopicsRequest:
			for i := range r.Topics {
				if r.Topics[i].Topic == topic {
					r.Topics[i].Configs = nil
				}
			}
		}
		return nil, nil, false
	}

	f.Cluster.ControlKey(int16(kmsg.IncrementalAlterConfigs), forget)
	f.Cluster.ControlKey(int16(kmsg.CreateTopics), forget)
	return func() { stopped.Store(true) }
}
