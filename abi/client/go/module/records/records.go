// SPDX-License-Identifier: Apache-2.0

// Package records has a type for each kind of transaction and each entry of the state,
// generated from the node's schemas, and converts them to and from bytes.
//
// An amount is a *big.Int in smallest units, where nil is zero. A field that only some
// variants of a record have is a pointer, which must be nil in the others.
package records

import (
	"slices"

	"vtchain/client/internal/wire"
)

// A Record is a pointer to one of the generated structs.
type Record interface {
	schemaName() string
	// code reads or writes the fields, depending on the codec.
	code(*codec)
}

// A Payload is what a transaction does, such as a [*TxTransfer].
type Payload interface {
	Record
	kind() (number uint16, isAction bool)
	isMetered() bool
}

// IsMetered reports whether a transaction with the payload uses gas.
func IsMetered(payload Payload) bool { return payload.isMetered() }

// KindOf returns the number that a transaction's envelope has for the payload.
func KindOf(payload Payload) uint16 {
	number, _ := payload.kind()
	return number
}

// Encode returns the bytes of a record, or an [*InputError] that names the wrong field.
// The node also applies the rules that the schema gives in C.
func Encode(record Record) ([]byte, error) {
	c := new(codec)
	c.within(record.schemaName(), func() { record.code(c) })
	if c.err != nil {
		return nil, c.err
	}
	return c.output, nil
}

// Decode fills a record, or returns an [*InputError]. It accepts only what [Encode] writes.
func Decode(data []byte, record Record) error {
	c := &codec{input: &wire.Reader{Rest: data}}
	c.within(record.schemaName(), func() {
		record.code(c)
		c.check(c.input.End())
	})
	return c.err
}

// Compound joins actions into one payload, in which all succeed or none does. With the
// zero address as the sponsor, the sender pays the fee.
func Compound(sponsor Address, actions ...Payload) (*TxCompound, error) {
	compound := &TxCompound{Sponsor: sponsor}
	for i, action := range actions {
		kind, isAction := action.kind()
		if invoke, ok := action.(*TxInvoke); !isAction || ok && invoke.Act != TxInvokeActCall {
			return nil, badInput("action %d (%s) must be a transaction of its own, without a sponsor",
				i+1, action.schemaName())
		}
		payload, err := Encode(action)
		if err != nil {
			return nil, badInput("action %d: %w", i+1, err)
		}
		compound.Actions = append(compound.Actions, Action{Kind: kind, Payload: payload})
	}
	return compound, nil
}

// A Key is the place of an entry of type E in the state. Functions such as
// [KeyOfAccount] return one.
type Key[E any] struct {
	// Ledger is the index of the tree.
	Ledger int
	Path   Hash
}

// withPrefix replaces the first bytes of an entry's place.
func withPrefix(prefix []byte, place [32]byte) [32]byte {
	copy(place[:], prefix)
	return place
}

// keyNumber encodes a part of a key. Ordered entries sort by their big-endian numbers.
func keyNumber(value uint64, width int, isOrdered bool) []byte {
	data := wire.Uint(value, width)
	if isOrdered {
		slices.Reverse(data)
	}
	return data
}
