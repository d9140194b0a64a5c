// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kfake"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Fault makes the fake reject requests. It uses Kafka's names, so that tests do not need a client library.
type Fault struct {
	// Request is Kafka's name of the request, such as CreateTopics.
	Request string
	// Topic restricts the fault to one topic, unless it is empty.
	Topic string
	// Code is Kafka's name of the error, such as POLICY_VIOLATION.
	Code string
	// Message is the error message for this code from now on. Only responses to topic changes include it.
	Message string
	// Writes restricts the fault to requests without validate-only, and ValidateOnly to those with it.
	Writes, ValidateOnly bool
	// Skip is the number of matching requests that succeed before the first failure.
	Skip int
	// Times is the number of failures. With 0, requests fail until the fault is removed.
	Times int
}

// Fail installs a fault. The returned function removes it and returns the number of failed requests. If the fake has
// its own broker settings, DescribeConfigs requests for topics are not affected.
func (f *Fake) Fail(tb testing.TB, fault Fault) (remove func() (struck int)) {
	tb.Helper()
	strike := kfake.Fault{
		Keys: []kmsg.Key{requestKey(tb, fault.Request)}, Err: errorNamed(tb, fault.Code), Count: fault.Times,
	}
	if fault.Message != "" {
		f.mu.Lock()
		f.messages[strike.Err.Code] = fault.Message
		f.mu.Unlock()
	}
	strike.When = fault.when()
	if fault.Times == 0 {
		strike.Count = -1
	}
	switch fault.Request {
	case "DescribeConfigs", "AlterConfigs", "IncrementalAlterConfigs": // they name topics as resources
		strike.Resource = fault.Topic
	default:
		strike.Topic = fault.Topic
	}
	handle := f.Cluster.Fault(strike)
	return func() int {
		handle.Remove()
		return handle.Hits()
	}
}

// when selects the requests that fail. kfake calls it once for each topic of a request, from a single goroutine.
func (fault Fault) when() func(kmsg.Request) bool {
	var last kmsg.Request
	seen := 0
	return func(request kmsg.Request) bool {
		if !matchesMode(request, fault.Writes, fault.ValidateOnly) {
			return false
		}
		if request != last {
			last = request
			seen++
		}
		return seen > fault.Skip
	}
}

// matchesMode reports whether a request passes the Writes and ValidateOnly filters.
func matchesMode(request kmsg.Request, writes, validations bool) bool {
	return !writes && !validations || validateOnly(request) == validations
}

// maxErrorCode is an upper bound for Kafka's error codes, which are not contiguous.
const maxErrorCode = 1000

// requestKey finds a request by name.
func requestKey(tb testing.TB, name string) kmsg.Key {
	tb.Helper()
	for key := int16(0); key <= kmsg.MaxKey; key++ {
		if kmsg.NameForKey(key) == name {
			return kmsg.Key(key)
		}
	}
	tb.Fatalf("kafkatest: Kafka has no request %q", name)
	return 0
}

// errorNamed finds an error by name.
func errorNamed(tb testing.TB, name string) *kerr.Error {
	tb.Helper()
	for code := int16(-1); code < maxErrorCode; code++ {
		if err := kerr.TypedErrorForCode(code); err != nil && err.Message == name {
			return err
		}
	}
	tb.Fatalf("kafkatest: Kafka has no error %q", name)
	return nil
}

// addMessage adds the configured error messages to a response, because kfake sends none.
func (f *Fake) addMessage(response kmsg.Response) (changed bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	say := func(code int16, words **string) {
		if message, ok := f.messages[code]; ok {
			*words, changed = &message, true
		}
	}
	switch r := response.(type) {
	case *kmsg.CreateTopicsResponse:
		for i := range r.Topics {
			if r.Topics[i].ErrorCode == kerr.InvalidTopicException.Code { // kfake omits the text
				r.Topics[i].ErrorMessage, changed = new("Topic collides with existing topic"), true
			}
			say(r.Topics[i].ErrorCode, &r.Topics[i].ErrorMessage)
		}
	case *kmsg.CreatePartitionsResponse:
		for i := range r.Topics {
			say(r.Topics[i].ErrorCode, &r.Topics[i].ErrorMessage)
		}
	case *kmsg.IncrementalAlterConfigsResponse:
		for i := range r.Resources {
			say(r.Resources[i].ErrorCode, &r.Resources[i].ErrorMessage)
		}
	}
	return changed
}

// Throttle rejects the next CreateTopics request as a controller mutation quota does, and asks the client to pause.
func (f *Fake) Throttle(pause time.Duration) {
	f.Cluster.ControlKey(int16(kmsg.CreateTopics), func(request kmsg.Request) (kmsg.Response, error, bool) {
		f.note(request)
		creation, _ := request.(*kmsg.CreateTopicsRequest)
		response, _ := request.ResponseKind().(*kmsg.CreateTopicsResponse)

		response.ThrottleMillis = int32(pause.Milliseconds())
		for _, topic := range creation.Topics {
			response.Topics = append(response.Topics,
				kmsg.CreateTopicsResponseTopic{Topic: topic.Topic, ErrorCode: kerr.ThrottlingQuotaExceeded.Code})
		}
		return response, nil, true
	})
}
