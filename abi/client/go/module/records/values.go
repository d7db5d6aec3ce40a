// SPDX-License-Identifier: Apache-2.0

package records

import (
	"encoding/hex"
	"fmt"
	"math/big"
	"strings"

	"golang.org/x/crypto/sha3"
)

// An InputError means that a value, some bytes or a key file is malformed, or that a
// password is wrong. Nothing was sent.
type InputError struct{ Err error }

func (e *InputError) Error() string { return e.Err.Error() }
func (e *InputError) Unwrap() error { return e.Err }

func badInput(format string, args ...any) error {
	return &InputError{fmt.Errorf(format, args...)}
}

// A Hash identifies a transaction, a block, an asset or a file. Its text is hexadecimal.
type Hash [32]byte

// ParseHash reads 64 hexadecimal digits.
func ParseHash(text string) (Hash, error) {
	data, err := hex.DecodeString(text)
	if err != nil || len(data) != len(Hash{}) {
		return Hash{}, badInput("%q is not a hash of 64 hexadecimal digits", text)
	}
	return Hash(data), nil
}

func (h Hash) String() string { return hex.EncodeToString(h[:]) }

// MarshalText implements [encoding.TextMarshaler].
func (h Hash) MarshalText() ([]byte, error) { return []byte(h.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (h *Hash) UnmarshalText(text []byte) (err error) {
	*h, err = ParseHash(string(text))
	return err
}

// An Address names an account or a contract. Its text is Bech32m (BIP 350). A subchain
// writes "vs1..." for "vt1...", but accepts both. The zero value is nobody.
type Address [21]byte

const (
	bech32Alphabet = "qpzry9x8gf2tvdw0s3jn54khce6mua7l"
	bech32mFinal   = 0x2bc830a3
	// The 21 bytes of an address and 2 bits of padding fill this many letters.
	addressLetters  = 34
	checksumLetters = 6
	ethereumScheme  = 8
)

// hasEthereumChecksum follows EIP-55. Digits in one case carry no checksum.
func hasEthereumChecksum(digits string) bool {
	lower, upper := strings.ToLower(digits), strings.ToUpper(digits)
	hash := sha3.NewLegacyKeccak256()
	hash.Write([]byte(lower))
	cased := []byte(lower)
	for i, nibble := range hex.EncodeToString(hash.Sum(nil))[:len(cased)] {
		if nibble > '7' {
			cased[i] = upper[i]
		}
	}
	return digits == lower || digits == upper || digits == string(cased)
}

// ParseAddress reads "vt1...", "vs1..." or Ethereum's "0x...", and verifies its checksum.
func ParseAddress(text string) (Address, error) {
	if digits, found := strings.CutPrefix(text, "0x"); found {
		var address Address
		data, err := hex.DecodeString(digits)
		if err == nil && len(data) == len(address)-1 && hasEthereumChecksum(digits) {
			// Ethereum's zero address is the burn address.
			if copy(address[1:], data); address != (Address{}) {
				address[0] = ethereumScheme
			}
			return address, nil
		}
	}
	if len(text) == len("vt1")+addressLetters+checksumLetters {
		number := new(big.Int)
		for _, letter := range strings.ToLower(text[3 : 3+addressLetters]) {
			group := strings.IndexRune(bech32Alphabet, letter) & 31
			number.Lsh(number, 5).Or(number, big.NewInt(int64(group)))
		}
		var address Address
		number.Rsh(number, 2).FillBytes(address[:])
		for _, form := range []string{address.String(), address.SubchainString()} {
			if text == form || text == strings.ToUpper(form) {
				return address, nil
			}
		}
	}
	return Address{}, badInput("%q is not an address such as vt1...; look for a typing error", text)
}

// Same reports whether both name one account. Unlike ==, it allows for an Ethereum
// address, which does not show the scheme.
func (a Address) Same(b Address) bool {
	return [20]byte(a[1:]) == [20]byte(b[1:]) &&
		(a[0] == b[0] || a[0] == ethereumScheme || b[0] == ethereumScheme)
}

// String returns the form "vt1...".
func (a Address) String() string { return a.bech32m("vt") }

// SubchainString returns the form "vs1...".
func (a Address) SubchainString() string { return a.bech32m("vs") }

// MarshalText implements [encoding.TextMarshaler].
func (a Address) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (a *Address) UnmarshalText(text []byte) (err error) {
	*a, err = ParseAddress(string(text))
	return err
}

func (a Address) bech32m(prefix string) string {
	groups := make([]byte, addressLetters+checksumLetters)
	for bit := range 8 * len(a) {
		groups[bit/5] |= a[bit/8] >> (7 - bit%8) & 1 << (4 - bit%5)
	}
	expanded := []byte{prefix[0] >> 5, prefix[1] >> 5, 0, prefix[0] & 31, prefix[1] & 31}
	checksum := bech32Polymod(append(expanded, groups...)) ^ bech32mFinal
	for i := range checksumLetters {
		groups[len(groups)-1-i] = byte(checksum >> (5 * i) & 31)
	}
	text := []byte(prefix + "1")
	for _, group := range groups {
		text = append(text, bech32Alphabet[group])
	}
	return string(text)
}

func bech32Polymod(groups []byte) uint32 {
	generator := [...]uint32{0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3}
	checksum := uint32(1)
	for _, group := range groups {
		top := checksum >> 25
		checksum = checksum&0x1ffffff<<5 ^ uint32(group)
		for i, term := range generator {
			checksum ^= term * (top >> i & 1)
		}
	}
	return checksum
}
