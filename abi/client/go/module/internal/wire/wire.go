// SPDX-License-Identifier: Apache-2.0

// Package wire has the primitives of the chain's encoding.
package wire

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math/big"
	"slices"
)

// AmountSize is the size of an amount in bytes.
const AmountSize = 16

// TaggedHash is the tagged hash of BIP 340, which the chain uses for everything.
func TaggedHash(tag string, parts ...[]byte) [32]byte {
	prefix := sha256.Sum256([]byte(tag))
	return sha256.Sum256(slices.Concat(prefix[:], prefix[:], slices.Concat(parts...)))
}

// Uint encodes the low width bytes of a value, little-endian.
func Uint(value uint64, width int) []byte {
	return binary.LittleEndian.AppendUint64(nil, value)[:width]
}

// Sized puts the length in front of data.
func Sized(data []byte) []byte {
	return append(Uint(uint64(len(data)), 4), data...)
}

// Amount encodes an unsigned integer of 128 bits. Nil is zero.
func Amount(value *big.Int) ([]byte, error) {
	data := make([]byte, AmountSize)
	if value == nil {
		return data, nil
	}
	if value.Sign() < 0 || value.BitLen() > 8*AmountSize {
		return nil, fmt.Errorf("%v is not an unsigned integer of 128 bits", value)
	}
	slices.Reverse(value.FillBytes(data))
	return data, nil
}

// A Reader reads little-endian values. Past the end it returns zero values and sets Err.
type Reader struct {
	Rest []byte
	Err  error
}

// Take returns a copy of the next size bytes.
func (r *Reader) Take(size uint64) []byte {
	if size > uint64(len(r.Rest)) {
		r.Rest, r.Err = nil, errors.New("the data is cut short")
		return nil
	}
	data := slices.Clone(r.Rest[:size])
	r.Rest = r.Rest[size:]
	return data
}

// Fill reads len(target) bytes.
func (r *Reader) Fill(target []byte) {
	copy(target, r.Take(uint64(len(target))))
}

// Hash reads 32 bytes.
func (r *Reader) Hash() (hash [32]byte) {
	r.Fill(hash[:])
	return hash
}

// Uint reads an integer of at most 8 bytes.
func (r *Reader) Uint(width int) uint64 {
	var data [8]byte
	r.Fill(data[:width])
	return binary.LittleEndian.Uint64(data[:])
}

// Amount reads an integer of 128 bits.
func (r *Reader) Amount() *big.Int {
	data := r.Take(AmountSize)
	slices.Reverse(data)
	return new(big.Int).SetBytes(data)
}

// Sized reads bytes that have their length in front.
func (r *Reader) Sized() []byte {
	return r.Take(r.Uint(4))
}

// End returns an error unless exactly all of the data has been read.
func (r *Reader) End() error {
	if len(r.Rest) > 0 {
		return fmt.Errorf("%d bytes are left over", len(r.Rest))
	}
	return r.Err
}
