// SPDX-License-Identifier: Apache-2.0

//go:build cgo

// Package schnorr makes BIP 340 signatures with the system's libsecp256k1.
package schnorr

// #cgo pkg-config: libsecp256k1
// #include <secp256k1_schnorrsig.h>
import "C"

import (
	"crypto/rand"
	"errors"
	"sync"
)

// Any number of threads may use the context once it is blinded.
var sharedContext = sync.OnceValue(func() *C.secp256k1_context {
	context := C.secp256k1_context_create(C.SECP256K1_CONTEXT_NONE)
	var seed [32]byte
	rand.Read(seed[:])
	if C.secp256k1_context_randomize(context, pointer(seed[:])) == 0 {
		panic("libsecp256k1 could not blind its context")
	}
	return context
})

func pointer(data []byte) *C.uchar {
	return (*C.uchar)(&data[0])
}

func keyPair(secret *[32]byte) (*C.secp256k1_keypair, error) {
	pair := new(C.secp256k1_keypair)
	if C.secp256k1_keypair_create(sharedContext(), pair, pointer(secret[:])) == 0 {
		return nil, errors.New("these bytes are not a secret key of the scheme schnorr")
	}
	return pair, nil
}

// PublicKey returns the x-only public key of a secret key.
func PublicKey(secret *[32]byte) ([]byte, error) {
	pair, err := keyPair(secret)
	if err != nil {
		return nil, err
	}
	var point C.secp256k1_xonly_pubkey
	public := make([]byte, 32)
	C.secp256k1_keypair_xonly_pub(sharedContext(), &point, nil, pair)
	C.secp256k1_xonly_pubkey_serialize(sharedContext(), pointer(public), &point)
	return public, nil
}

// Sign signs a digest without auxiliary randomness, as the node does.
func Sign(secret *[32]byte, digest [32]byte) ([]byte, error) {
	pair, err := keyPair(secret)
	if err != nil {
		return nil, err
	}
	signature := make([]byte, 64)
	if C.secp256k1_schnorrsig_sign32(sharedContext(), pointer(signature),
		pointer(digest[:]), pair, nil) == 0 {
		return nil, errors.New("libsecp256k1 could not sign")
	}
	return signature, nil
}

// CheckPublicKey fails unless the bytes are an x-only public key.
func CheckPublicKey(public [32]byte) error {
	var point C.secp256k1_xonly_pubkey
	if C.secp256k1_xonly_pubkey_parse(sharedContext(), &point, pointer(public[:])) == 0 {
		return errors.New("these bytes are not a public key of the scheme schnorr")
	}
	return nil
}

// Verify reports whether the signature is that of the key for this digest.
func Verify(public, digest [32]byte, signature [64]byte) bool {
	var point C.secp256k1_xonly_pubkey
	return C.secp256k1_xonly_pubkey_parse(sharedContext(), &point, pointer(public[:])) == 1 &&
		C.secp256k1_schnorrsig_verify(sharedContext(), pointer(signature[:]), pointer(digest[:]), 32, &point) == 1
}
