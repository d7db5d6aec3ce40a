// SPDX-License-Identifier: Apache-2.0

//go:build !cgo

package schnorr

import "errors"

var errNoCgo = errors.New("keys of the scheme schnorr need cgo and libsecp256k1; " +
	"build with CGO_ENABLED=1, or use an ed25519 key")

// PublicKey fails, because libsecp256k1 is not linked.
func PublicKey(*[32]byte) ([]byte, error) { return nil, errNoCgo }

// Sign fails, because libsecp256k1 is not linked.
func Sign(*[32]byte, [32]byte) ([]byte, error) { return nil, errNoCgo }

// CheckPublicKey fails, because libsecp256k1 is not linked.
func CheckPublicKey([32]byte) error { return errNoCgo }

// Verify accepts nothing, because libsecp256k1 is not linked.
func Verify(_, _ [32]byte, _ [64]byte) bool { return false }
