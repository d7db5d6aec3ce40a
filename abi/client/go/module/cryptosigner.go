// SPDX-License-Identifier: Apache-2.0

package client

import (
	"crypto"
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

// NewCryptoSigner accepts a P-256 or an Ed25519 key.
func NewCryptoSigner(key crypto.Signer) (*CryptoSigner, error) {
	switch public := key.Public().(type) {
	case ed25519.PublicKey:
		return &CryptoSigner{key, Ed25519, public}, nil
	case *ecdsa.PublicKey:
		if public.Curve == elliptic.P256() {
			return &CryptoSigner{key, P256, elliptic.MarshalCompressed(public.Curve, public.X, public.Y)}, nil
		}
	}
	return nil, badInput("the key is neither a P-256 nor an Ed25519 key")
}

// Scheme implements [Signer].
func (c *CryptoSigner) Scheme() Scheme { return c.scheme }

// PublicKey implements [Signer].
func (c *CryptoSigner) PublicKey() []byte { return slices.Clone(c.public) }

// Address returns the key's account.
func (c *CryptoSigner) Address() Address { return senderOf(c) }

// Sign implements [Signer].
func (c *CryptoSigner) Sign(id Hash) ([]byte, error) {
	if c.scheme == Ed25519 {
		return c.key.Sign(rand.Reader, id[:], crypto.Hash(0))
	}
	der, err := c.key.Sign(rand.Reader, id[:], crypto.SHA256)
	if err != nil {
		return nil, err
	}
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
