// SPDX-License-Identifier: Apache-2.0

// Package vt is the SDK for VTChain contracts in Go. Its manual is the README
// beside this module.
//
// A call runs on one goroutine and starts from fresh memory. Operations that a
// correct contract may see fail return an error. If the node refuses any other,
// the call fails with the node's error and the line that asked for it.
package vt

import (
	"strings"

	"vtchain/wire"
)

// An Address names an account or a contract. Addresses can be compared with ==.
type Address struct{ text string }

func (a Address) String() string { return a.text }

// ParseAddress takes a lower-case address of this chain. The node checks its
// checksum when it is used.
func ParseAddress(text string) (Address, error) {
	// Addresses are compared as text, so only the canonical form may pass.
	self := Current().Self.text
	valid := len(text) == len(self) && text[:len("vt1")] == self[:len("vt1")]
	for _, c := range text {
		valid = valid && ('0' <= c && c <= '9' || 'a' <= c && c <= 'z')
	}
	if !valid {
		return Address{}, wire.NewError("TypeError", "expected a lower-case address of this chain")
	}
	return Address{text}, nil
}

func readAddress() Address {
	// Without its escapes resolved, any string is safe to write back unchecked.
	return Address{wire.ReadQuoted()}
}

func writeAddress(a Address) { wire.WriteQuoted(a.text) }

// An Asset is the name of a native asset, or the id of an issued one in
// hexadecimal.
type Asset string

func readAsset() Asset { return Asset(wire.ReadString()) }

// The zero value, as in call options without a payment, names no asset.
func writeAsset(asset Asset) {
	if asset == "" {
		wire.WriteRaw("null,")
	} else {
		wire.WriteString(string(asset))
	}
}

// The ids of the native assets.
const (
	tokenID = "0000000000000000000000000000000000000000000000000000000000000000"
	gasID   = "0100000000000000000000000000000000000000000000000000000000000000"
)

// writeAssetKey spells an asset as the node does, so that one key gives one row.
func writeAssetKey(asset Asset) {
	if asset == "" || asset == tokenID || asset == gasID {
		request := string(wire.Written())
		name, gas := nativeAssets()
		if asset == gasID {
			name = gas
		}
		asset = name
		wire.Begin()
		wire.WriteRaw(request)
	} else if len(asset) == len(tokenID) {
		asset = Asset(strings.ToLower(string(asset)))
	}
	writeAsset(asset)
}

// A Decimal is the text of a decimal number, such as "-12.50". The type Rat of
// math/big computes with it exactly.
type Decimal string

// An Error has a name, which callers on the chain can test. errors.Is compares
// names, and With adds a message and the line.
type Error = wire.Error

// NewError declares a named error of the contract. The name is a constant.
func NewError(name string) *Error { return wire.NamedError(name) }

// These codecs are for generated code.
var (
	AddressCodec  = wire.Codec[Address]{Read: readAddress, Write: writeAddress}
	AmountCodec   = wire.Codec[Amount]{Read: readAmount, Write: writeAmount}
	AssetCodec    = wire.Codec[Asset]{Read: readAsset, Write: writeAsset}
	AssetKeyCodec = wire.Codec[Asset]{Read: readAsset, Write: writeAssetKey}
)
