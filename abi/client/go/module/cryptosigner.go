// SPDX-License-Identifier: Apache-2.0

package client

import (
	"crypto"
	"crypto/ecdh"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/asn1"
	"errors"
	"math/big"
	"slices"
)

// A CryptoSigner signs with a [crypto.Signer], which the libraries for PKCS#11 tokens and key
// services provide. It is safe for concurrent use if that is.
type CryptoSigner struct {
	key    crypto.Signer
	scheme Scheme
	public []byte
}

// NewCryptoSigner accepts a P-256 or an Ed25519 key. It signs once, to prove that the private
// and the public key are a pair.
func NewCryptoSigner(key crypto.Signer) (*CryptoSigner, error) {
	// Nobody can find a transaction with this id.
	probe := Hash([]byte("VTChain checks this key pair now"))
	signer := &CryptoSigner{key: key}
	var verifies func(signature []byte) bool
	if public, ok := key.Public().(ed25519.PublicKey); ok && len(public) == ed25519.PublicKeySize {
		signer.scheme, signer.public = Ed25519, public
		verifies = func(signature []byte) bool { return ed25519.Verify(public, probe[:], signature) }
	} else if public, ok := key.Public().(*ecdsa.PublicKey); ok && public.Curve == elliptic.P256() {
		signer.scheme, signer.public = P256, elliptic.MarshalCompressed(public.Curve, public.X, public.Y)
		verifies = func(signature []byte) bool {
			r, s := new(big.Int).SetBytes(signature[:32]), new(big.Int).SetBytes(signature[32:])
			return ecdsa.Verify(public, probe[:], r, s)
		}
	} else {
		return nil, badInput("the key is neither a P-256 nor an Ed25519 key")
	}
	signature, err := signer.Sign(probe)
	if err != nil {
		return nil, err
	}
	if !verifies(signature) {
		return nil, badInput("the private and the public key are not a pair, so nobody could sign for " +
			"their address; check their labels and ids in the token")
	}
	return signer, nil
}

// Scheme implements [Signer].
func (c *CryptoSigner) Scheme() Scheme { return c.scheme }

// PublicKey implements [Signer].
func (c *CryptoSigner) PublicKey() []byte { return slices.Clone(c.public) }

// Address returns the key's account.
func (c *CryptoSigner) Address() Address { return AddressOf(c.scheme, c.public) }

// Sign implements [Signer]. A failure of the key is an [*InputError] that wraps it.
func (c *CryptoSigner) Sign(id Hash) ([]byte, error) {
	signature, err := c.sign(id)
	if err != nil {
		return nil, badInput("nothing was sent, because the key did not sign: %w; check the token's session", err)
	}
	return signature, nil
}

func (c *CryptoSigner) sign(id Hash) ([]byte, error) {
	if c.scheme == Ed25519 {
		return c.key.Sign(rand.Reader, id[:], crypto.Hash(0))
	}
	der, err := c.key.Sign(rand.Reader, id[:], crypto.SHA256)
	if err != nil {
		return nil, err
	}
	return p256Signature(der)
}

func p256Pair(secret *[32]byte) (*ecdsa.PrivateKey, error) {
	key, err := ecdh.P256().NewPrivateKey(secret[:])
	if err != nil {
		return nil, badInput("these bytes are not a secret key of the scheme p256")
	}
	point := key.PublicKey().Bytes()
	x, y := new(big.Int).SetBytes(point[1:33]), new(big.Int).SetBytes(point[33:])
	return &ecdsa.PrivateKey{
		PublicKey: ecdsa.PublicKey{Curve: elliptic.P256(), X: x, Y: y},
		D:         new(big.Int).SetBytes(secret[:]),
	}, nil
}

// p256Signature turns ASN.1 into r and s.
func p256Signature(der []byte) ([]byte, error) {
	var pair struct{ R, S *big.Int }
	order := elliptic.P256().Params().N
	if _, err := asn1.Unmarshal(der, &pair); err != nil || pair.R.CmpAbs(order) >= 0 || pair.S.CmpAbs(order) >= 0 {
		return nil, errors.New("the key's answer is not a P-256 signature in ASN.1")
	}
	// A chain accepts only the lower of the two values of s.
	if other := new(big.Int).Sub(order, pair.S); other.Cmp(pair.S) < 0 {
		pair.S = other
	}
	return slices.Concat(pair.R.FillBytes(make([]byte, 32)), pair.S.FillBytes(make([]byte, 32))), nil
}
