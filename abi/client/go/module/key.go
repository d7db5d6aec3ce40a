// SPDX-License-Identifier: Apache-2.0

package client

import (
	"crypto"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"slices"

	"vtchain/client/internal/schnorr"
	"vtchain/client/internal/wire"
)

// A Scheme is a signature scheme, with its number in addresses and transactions.
type Scheme uint8

// The schemes that a [Key] can have, besides [P256].
const (
	// Schnorr is BIP 340. It needs cgo and libsecp256k1.
	Schnorr Scheme = 1
	Ed25519 Scheme = 2
)

// P256 is ECDSA on the curve P-256, which a chain must list to accept it.
const P256 Scheme = 4

// A Signer signs for an account. It is a [*Key], or your own bridge to an HSM.
//
// If it has a method Address() Address, it signs for that account. So a signer that wraps
// another must forward that method too, or else be wrapped in [SignerFor].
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
// key. The result has a method Address; see [Signer].
func SignerFor(account Address, key Signer) Signer { return accountSigner{key, account} }

func (s accountSigner) Address() Address { return s.account }

func identityOf(signer Signer) identity {
	own := identity{scheme: signer.Scheme(), publicKey: signer.PublicKey()}
	if named, ok := signer.(interface{ Address() Address }); ok {
		return own.forAccount(named.Address())
	}
	return own
}

func (i identity) forAccount(account Address) identity {
	i.account = nil
	if account != i.address() {
		i.account = &account
	}
	return i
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
	scheme  Scheme
	public  []byte
	account Address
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
	case P256:
		pair, err := p256Pair(&secret)
		if err != nil {
			return nil, err
		}
		key.public = elliptic.MarshalCompressed(pair.Curve, pair.X, pair.Y)
	default:
		return nil, badInput("the scheme is Schnorr, Ed25519 or P256, not %d", scheme)
	}
	key.account = key.OwnAddress()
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

// Address returns the account that the key signs for.
func (k *Key) Address() Address { return k.account }

// OwnAddress returns the address that follows from the public key.
func (k *Key) OwnAddress() Address { return AddressOf(k.scheme, k.public) }

// ForAccount returns a copy that signs for this account.
func (k *Key) ForAccount(account Address) *Key {
	other := *k
	other.account = account
	return &other
}

// Sign implements [Signer]. It uses no randomness, so equal transactions have equal bytes.
func (k *Key) Sign(id Hash) ([]byte, error) {
	if k.scheme == Schnorr {
		return schnorr.Sign(k.secret(), id)
	}
	if k.scheme == P256 {
		// Without a source of random numbers, it follows RFC 6979.
		der, err := Must(p256Pair(k.secret())).Sign(nil, id[:], crypto.SHA256)
		if err != nil {
			return nil, err
		}
		return p256Signature(der)
	}
	return ed25519.Sign(ed25519.NewKeyFromSeed(k.secret()[:]), id[:]), nil
}
