// SPDX-License-Identifier: Apache-2.0

// Package settings has variables outside the contract's own package.
package settings

var Limit, visits int

//vt:scratch
var Buffer []byte

func Visit() {
	visits++ // fails: package
}
