// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"maps"
	"math/big"
	"slices"

	"vtchain/client/api"
	"vtchain/client/internal/schnorr"
	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

const (
	membersMax     = 16
	memberKeyBytes = 32
	signatureBytes = 64
)

// A MultisigAccount needs the signatures of some of its 2 to 16 keys. It holds no secret,
// and is safe for concurrent use.
type MultisigAccount struct {
	scheme    Scheme
	threshold int
	keys      [][]byte // in ascending order
	account   Address
}

// NewMultisigAccount returns the account for which any threshold of these public keys can sign.
func NewMultisigAccount(scheme Scheme, threshold int, publicKeys ...[]byte) (*MultisigAccount, error) {
	a := &MultisigAccount{scheme: scheme, threshold: threshold}
	if scheme != Schnorr && scheme != Ed25519 {
		return nil, badInput("the scheme of a multisig account is schnorr or ed25519")
	}
	if len(publicKeys) < 2 || len(publicKeys) > membersMax {
		return nil, badInput("a multisig account has 2 to %d keys, not %d", membersMax, len(publicKeys))
	}
	if threshold < 1 || threshold > len(publicKeys) {
		return nil, badInput("the threshold must be from 1 to %d", len(publicKeys))
	}
	for i, key := range publicKeys {
		if len(key) != memberKeyBytes {
			return nil, badInput("key %d of the account does not have %d bytes", i+1, memberKeyBytes)
		}
		if scheme == Schnorr {
			if err := schnorr.CheckPublicKey([32]byte(key)); err != nil {
				return nil, badInput("key %d of the account: %w", i+1, err)
			}
		} else if !isOnEd25519(key) {
			return nil, badInput("key %d of the account is not a point of Ed25519", i+1)
		}
		place, isListed := slices.BinarySearchFunc(a.keys, key, bytes.Compare)
		if isListed {
			return nil, badInput("the account lists the key %x twice", key)
		}
		a.keys = slices.Insert(a.keys, place, slices.Clone(key))
	}
	a.account = a.OwnAddress()
	return a, nil
}

// isOnEd25519 says what the standard library cannot: by RFC 8032, 5.1.3, the curve must have an
// x for the key's y.
func isOnEd25519(key []byte) bool {
	digits := slices.Clone(key)
	slices.Reverse(digits)
	digits[0] &= 0x7f
	y, one := new(big.Int).SetBytes(digits), big.NewInt(1)
	p := new(big.Int).Sub(new(big.Int).Lsh(one, 255), big.NewInt(19))
	yy := new(big.Int).Mul(y, y)
	// This is x squared, multiplied by a square that clears its denominators.
	square := new(big.Int).Mul(yy, big.NewInt(-121665))
	square.Add(square, big.NewInt(121666)).Mul(square, big.NewInt(121666)).Mul(square, yy.Sub(yy, one))
	return y.Cmp(p) < 0 && big.Jacobi(square.Mod(square, p), p) == 1
}

// Address returns the account that the keys sign for.
func (a *MultisigAccount) Address() Address { return a.account }

// OwnAddress returns the address that follows from the keys and the threshold.
func (a *MultisigAccount) OwnAddress() Address {
	return AddressOf(multisigScheme, a.identity().publicKey)
}

// ForAccount returns these members as the keys of an account that has rotated to them.
func (a *MultisigAccount) ForAccount(account Address) *MultisigAccount {
	other := *a
	other.account = account
	return &other
}

func (a *MultisigAccount) identity() identity {
	head := []byte{byte(a.scheme), byte(a.threshold), byte(len(a.keys))}
	return identity{scheme: multisigScheme, publicKey: append(head, slices.Concat(a.keys...)...)}.forAccount(a.account)
}

func (a *MultisigAccount) placeOf(key []byte) (int, error) {
	place, isListed := slices.BinarySearchFunc(a.keys, key, bytes.Compare)
	if !isListed {
		return 0, badInput("the key %x does not belong to the account", key)
	}
	return place, nil
}

// choose returns exactly as many places as the threshold, which is what a transaction carries.
func choose[T any](a *MultisigAccount, given map[int]T) ([]int, error) {
	if len(given) < a.threshold {
		return nil, badInput("%d of %d keys must sign, but there are only %d", a.threshold, len(a.keys), len(given))
	}
	return slices.Sorted(maps.Keys(given))[:a.threshold], nil
}

func (a *MultisigAccount) join(signatures map[int][]byte) ([]byte, error) {
	places, err := choose(a, signatures)
	if err != nil {
		return nil, err
	}
	var signers uint64
	var list []byte
	for _, place := range places {
		signers |= 1 << place
		list = slices.Concat(list, wire.Uint(uint64(len(signatures[place])), 2), signatures[place])
	}
	return append(wire.Uint(signers, 2), list...), nil
}

func (a *MultisigAccount) verifies(s *Signature) bool {
	if a.scheme == Ed25519 {
		return ed25519.Verify(ed25519.PublicKey(s.Key), s.ID[:], s.Signature)
	}
	return len(s.Signature) == signatureBytes && schnorr.Verify([32]byte(s.Key), s.ID, [64]byte(s.Signature))
}

// Signer returns a signer for the account, given enough of its members.
func (a *MultisigAccount) Signer(members ...Signer) (Signer, error) {
	given := map[int]Signer{}
	for _, member := range members {
		place, err := a.placeOf(member.PublicKey())
		if err != nil {
			return nil, err
		}
		given[place] = member
	}
	places, err := choose(a, given)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(given, func(place int, _ Signer) bool { return !slices.Contains(places, place) })
	return multisigSigner{a, given}, nil
}

type multisigSigner struct {
	account *MultisigAccount
	members map[int]Signer
}

func (s multisigSigner) Scheme() Scheme { return multisigScheme }

func (s multisigSigner) PublicKey() []byte { return s.account.identity().publicKey }

func (s multisigSigner) Address() Address { return s.account.Address() }

func (s multisigSigner) Sign(id Hash) (_ []byte, err error) {
	signatures := map[int][]byte{}
	for place, member := range s.members {
		if signatures[place], err = member.Sign(id); err != nil {
			return nil, err
		}
	}
	return s.account.join(signatures)
}

// A Proposal is a transaction of a multisig account that waits for its signatures.
type Proposal struct {
	// Transaction is a decoded copy. Show it to each member before it signs.
	Transaction *DecodedTransaction

	account  *MultisigAccount
	unsigned []byte
}

// A Signature is one member's signature of the transaction ID.
type Signature struct {
	ID             Hash
	Key, Signature api.Hex
}

// NewProposal needs no node. [Client.Propose] fills in the envelope for you.
func NewProposal(account *MultisigAccount, payload records.Payload, envelope Envelope) (*Proposal, error) {
	unsigned, err := encodeUnsigned(account.identity(), payload, envelope)
	if err != nil {
		return nil, err
	}
	return decodeProposal(account, unsigned)
}

func decodeProposal(account *MultisigAccount, unsigned []byte) (*Proposal, error) {
	tx, err := DecodeTransaction(slices.Concat(unsigned, wire.Sized(nil)))
	if err != nil {
		return nil, err
	}
	if tx.Signer != account.OwnAddress() {
		return nil, badInput("the transaction's sender is not this account")
	}
	return &Proposal{tx, account, unsigned}, nil
}

// Propose prepares what [Client.Send] would sign. Signatures take time to collect, so by
// default it expires after about a day. With [WithRequestID] the default is 5 minutes, because
// a retry must expire before the ledger forgets the first attempt.
func (c *Client) Propose(ctx context.Context, account *MultisigAccount, payload records.Payload, options ...SendOption) (_ *Proposal, err error) {
	if sponsor := collect(options).sponsor; sponsor != (Address{}) {
		if payload, err = records.Compound(sponsor, payload); err != nil {
			return nil, err
		}
	}
	d, err := c.newDraft(ctx, account.identity(), payload, options)
	if err != nil {
		return nil, err
	}
	drawsID := d.keyed == nil && !d.needsNonce()
	if drawsID {
		// Only a key may outlast ten minutes, so the random id is given as one.
		d.keyed = &RequestID{ID: Hash(randomBytes(len(Hash{}))), Keyed: true}
	}
	if drawsID && d.requestExpiry == 0 {
		err = c.failover.run(ctx, c.timeout, func(n *node) error {
			limit, err := n.requestMemory(ctx)
			d.requestExpiry = min(limit, proposalExpiryMax) - clockMargin
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	envelope, err := c.envelopeFor(ctx, d)
	if err != nil {
		return nil, err
	}
	return NewProposal(account, payload, envelope)
}

func (p *Proposal) id() Hash { return wire.TaggedHash("VTC/tx/1", p.unsigned) }

// Sign returns the signature of one member.
func (p *Proposal) Sign(member Signer) (*Signature, error) {
	if _, err := p.account.placeOf(member.PublicKey()); err != nil {
		return nil, err
	}
	signature, err := member.Sign(p.id())
	if err != nil {
		return nil, err
	}
	return &Signature{p.id(), member.PublicKey(), signature}, nil
}

// Combine verifies each signature, and returns the transaction for [Client.Wait].
func (p *Proposal) Combine(signatures ...*Signature) (SignedTransaction, error) {
	id, valid := p.id(), map[int][]byte{}
	for i, s := range signatures {
		place, err := p.account.placeOf(s.Key)
		switch {
		case s.ID != id:
			return SignedTransaction{}, badInput("signature %d belongs to another transaction", i+1)
		case err != nil:
			return SignedTransaction{}, err
		case !p.account.verifies(s):
			return SignedTransaction{}, badInput("signature %d is not valid", i+1)
		}
		valid[place] = s.Signature
	}
	joined, err := p.account.join(valid)
	if err != nil {
		return SignedTransaction{}, err
	}
	return SignedTransaction{id, slices.Concat(p.unsigned, wire.Sized(joined))}, nil
}
