// SPDX-License-Identifier: Apache-2.0

package client

import (
	"crypto/ed25519"
	"crypto/rand"
	"slices"

	"vtchain/client/internal/schnorr"
	"vtchain/client/internal/wire"
)

// A Scheme is a signature scheme, with its number in addresses and transactions.
type Scheme uint8

// The schemes that a [Key] can have.
const (
	// Schnorr is BIP 340. It needs cgo and libsecp256k1.
	Schnorr Scheme = 1
	Ed25519 Scheme = 2
)

// P256 is ECDSA on the curve P-256, for the keys of [NewCryptoSigner].
const P256 Scheme = 4

// A Signer signs for an account. It is a [*Key], or your own bridge to an HSM.
type Signer interface {
	Scheme() Scheme
	PublicKey() []byte
	// Sign signs the id of a transaction.
	Sign(id Hash) ([]byte, error)
}

// AddressOf returns the account of a public key.
func AddressOf(scheme Scheme, publicKey []byte) Address {
	address := Address{byte(scheme)}
	digest := wire.TaggedHash("VTC/address/1", address[:1], publicKey)
	copy(address[1:], digest[:])
	return address
}

// An identity is what stands for the sender in a transaction.
type identity struct {
	scheme    Scheme
	publicKey []byte
	// account is nil if the sender has the address of the public key.
	account *Address
}

type accountSigner struct {
	Signer
	account Address
}

// SignerFor signs for an account with the key that has replaced its first one, or with a limited
// key. Wrap your own [Signer] in it, not the other way round.
func SignerFor(account Address, key Signer) Signer { return accountSigner{key, account} }

func identityOf(signer Signer) identity {
	own := identity{scheme: signer.Scheme(), publicKey: signer.PublicKey()}
	if named, ok := signer.(accountSigner); ok && named.account != own.address() {
		own.account = &named.account
	}
	return own
}

func (i identity) address() Address {
	if i.account != nil {
		return *i.account
	}
	return AddressOf(i.scheme, i.publicKey)
}

// threshold returns how many members of a multisig account sign, or 0 for a single key.
func (i identity) threshold() uint64 {
	if i.scheme != multisigScheme || len(i.publicKey) < 2 {
		return 0
	}
	return uint64(i.publicKey[1])
}

func senderOf(signer Signer) Address { return identityOf(signer).address() }

// A Key is a key pair. It is safe for concurrent use.
type Key struct {
	scheme Scheme
	public []byte
	// A function keeps the secret out of whatever prints a Key by reflection.
	secret func() *[32]byte
}

// NewKey returns the key pair of a secret key.
func NewKey(scheme Scheme, secret [32]byte) (*Key, error) {
	key := &Key{scheme: scheme, secret: func() *[32]byte { return &secret }}
	switch scheme {
	case Schnorr:
		var err error
		if key.public, err = schnorr.PublicKey(&secret); err != nil {
			return nil, &InputError{Err: err}
		}
	case Ed25519:
		key.public = slices.Clone(ed25519.NewKeyFromSeed(secret[:]).Public().(ed25519.PublicKey))
	default:
		return nil, badInput("the scheme is Schnorr or Ed25519, not %d", scheme)
	}
	return key, nil
}

// GenerateKey returns a random key pair.
func GenerateKey(scheme Scheme) (*Key, error) {
	return NewKey(scheme, [32]byte(randomBytes(32)))
}

func randomBytes(count int) []byte {
	data := make([]byte, count)
	rand.Read(data) // It never fails.
	return data
}

// Scheme implements [Signer].
func (k *Key) Scheme() Scheme { return k.scheme }

// PublicKey implements [Signer].
func (k *Key) PublicKey() []byte { return slices.Clone(k.public) }

// Address returns the key's account.
func (k *Key) Address() Address { return senderOf(k) }

// Sign implements [Signer]. It uses no randomness, so equal transactions have equal bytes.
func (k *Key) Sign(id Hash) ([]byte, error) {
	if k.scheme == Schnorr {
		return schnorr.Sign(k.secret(), id)
	}
	return ed25519.Sign(ed25519.NewKeyFromSeed(k.secret()[:]), id[:]), nil
}
