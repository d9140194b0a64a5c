// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package conn

import "strings"

// encodingBytes are what UTF-8 and UTF-16 can add to ASCII text: a byte order mark, and zeros.
var encodingBytes = strings.NewReplacer("\ufeff", "", "\xff\xfe", "", "\xfe\xff", "", "\x00", "")

// decodeASCII returns a credential as it was before an editor or PowerShell saved it. PEM and bearer tokens are ASCII
// (RFC 7468; RFC 6750, 2.1). Unlike a Unicode decoder, it needs no byte order mark, and also reads a certificate chain
// that was joined from files with different encodings.
func decodeASCII(text string) string { return encodingBytes.Replace(text) }
