// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package kafkatest

import (
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// EchoLogins makes the brokers reject every login with a message that repeats its credentials. They call onRequest
// before they answer the handshake, and again before the rejection.
func (f *Fake) EchoLogins(onRequest func()) {
	for _, key := range []kmsg.Key{kmsg.SASLHandshake, kmsg.SASLAuthenticate} {
		f.Cluster.ControlKey(int16(key), func(request kmsg.Request) (kmsg.Response, error, bool) {
			f.Cluster.KeepControl()
			onRequest()

			login, isLogin := request.(*kmsg.SASLAuthenticateRequest)
			if !isLogin {
				return request.ResponseKind(), nil, true
			}

			response, _ := login.ResponseKind().(*kmsg.SASLAuthenticateResponse)
			response.ErrorCode = kerr.SaslAuthenticationFailed.Code
			response.ErrorMessage = new("echo of " + string(login.SASLAuthBytes))
			return response, nil, true
		})
	}
}
