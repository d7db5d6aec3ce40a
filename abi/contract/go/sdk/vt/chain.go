// SPDX-License-Identifier: Apache-2.0

package vt

import (
	"math"

	"vtchain/wire"
)

// A Context describes the running call.
type Context struct {
	Self Address
	// Owner may upgrade and pause the contract. It is zero if nobody may.
	Owner  Address
	Height int64
	// TimeMs is the time of the block, in milliseconds since 1970.
	TimeMs int64
	Chain  string
	// Asset and Amount came with the call. The contract owns them already.
	Asset  Asset
	Amount Amount
}

// Current returns the context of the running call.
func Current() (c Context) {
	wire.Begin()
	wire.Request(wire.Context)
	wire.Open('[')
	c.Self = readAddress()
	if !wire.ReadNull() {
		c.Owner = readAddress()
	}
	c.Height = wire.ReadInt(math.MaxInt64)
	c.TimeMs = wire.ReadInt(math.MaxInt64)
	c.Chain = wire.ReadString()
	c.Asset = readAsset()
	c.Amount = readAmount()
	return c
}

// Caller returns the account or the contract that made this call.
func Caller() Address {
	wire.Begin()
	wire.Request(wire.Caller)
	return readAddress()
}

func nativeAssets() (token, gas Asset) {
	wire.Begin()
	wire.Request(wire.Assets)
	wire.Open('[')
	return readAsset(), readAsset()
}

// TokenAsset returns the chain's token. Compare Context.Asset with it to check a
// payment.
func TokenAsset() Asset {
	token, _ := nativeAssets()
	return token
}

// GasAsset returns the asset that pays for gas.
func GasAsset() Asset {
	_, gas := nativeAssets()
	return gas
}

// Balance returns how much of an asset the account owns.
func Balance(account Address, asset Asset) Amount {
	wire.Begin()
	writeAddress(account)
	writeAsset(asset)
	wire.Request(wire.Balance)
	return readAmount()
}

// Transfer pays from the contract's balance. No code of the receiver runs.
func Transfer(to Address, amount Amount, asset Asset) error {
	wire.Begin()
	writeAddress(to)
	writeAmount(amount)
	writeAsset(asset)
	return wire.TryRequest(wire.Transfer)
}

// Emit records an event in the transaction's receipt. The event is a struct, and
// has the name of its type.
func Emit[E any](event E) {
	codec := wire.Find[E](wire.Events)
	wire.Begin()
	codec.Write(event)
	wire.Request(wire.Emit)
}

// CallOptions describe a call to another contract.
type CallOptions struct {
	To Address
	// Amount and Asset go with the call.
	Amount Amount
	Asset  Asset
	// Gas, unless it is 0, limits the callee. That makes OutOfGas and Trap
	// errors which this contract survives.
	Gas int64
}

// Nothing is the result type that ignores a result.
type Nothing struct{}

func writeInput(method string, arguments []any) {
	wire.WriteRaw("[")
	wire.WriteString(method)
	for _, argument := range arguments {
		wire.WriteAny(argument)
	}
	wire.Close(']')
}

// CallWith calls another contract. It returns the result, or the callee's error
// after undoing its effects. The method has its name on the chain, in camelCase.
func CallWith[R any](options CallOptions, method string, arguments ...any) (result R, err error) {
	if wire.CallsBackRead && wire.Flush != nil {
		wire.Flush()
	}
	if wire.CallsBackWrite {
		reloadRows(false)
	}
	wire.Begin()
	writeAddress(options.To)
	writeInput(method, arguments)
	writeAmount(options.Amount)
	writeAsset(options.Asset)
	if options.Gas != 0 {
		wire.WriteInt(options.Gas)
	}
	calls++
	if err = wire.TryRequest(wire.Call); err == nil && wire.CallsBackWrite {
		reloadRows(true)
	}
	if _, ignored := any(&result).(*Nothing); err != nil || ignored {
		return result, err
	}
	return wire.Find[R](wire.Values).Read(), nil
}

// CallFor is like CallWith, without a payment or a gas limit.
func CallFor[R any](contract Address, method string, arguments ...any) (R, error) {
	return CallWith[R](CallOptions{To: contract}, method, arguments...)
}

// Call is like CallFor, and ignores the result.
func Call(contract Address, method string, arguments ...any) error {
	_, err := CallFor[Nothing](contract, method, arguments...)
	return err
}

// Schedule calls a method of this contract at a later time, and pays for its gas
// now. It returns the timer's id.
func Schedule(timeMs, gas int64, method string, arguments ...any) (int64, error) {
	wire.Begin()
	wire.WriteInt(timeMs)
	writeInput(method, arguments)
	wire.WriteInt(gas)
	if err := wire.TryRequest(wire.Schedule); err != nil {
		return 0, err
	}
	return wire.ReadInt(math.MaxInt64), nil
}

// Cancel drops a timer, without a refund.
func Cancel(timer int64) error {
	wire.Begin()
	wire.WriteInt(timer)
	return wire.TryRequest(wire.Cancel)
}

func hash(algorithm string, data []byte) []byte {
	wire.Begin()
	wire.WriteQuoted(algorithm)
	wire.WriteBytes(data)
	wire.Request(wire.Hash)
	return wire.ReadBytes()
}

// SHA256 returns the SHA-256 of the data.
func SHA256(data []byte) []byte { return hash("sha256", data) }

// Keccak256 returns the Keccak-256 of the data, as Ethereum uses it.
func Keccak256(data []byte) []byte { return hash("keccak256", data) }

// SM3 returns the SM3 hash of the data.
func SM3(data []byte) []byte { return hash("sm3", data) }

// Verify returns the signer's address, and whether the signature is valid.
func Verify(scheme string, publicKey, message, signature []byte) (Address, bool) {
	wire.Begin()
	wire.WriteString(scheme)
	wire.WriteBytes(publicKey)
	wire.WriteBytes(message)
	wire.WriteBytes(signature)
	wire.Request(wire.Verify)
	if wire.ReadNull() {
		return Address{}, false
	}
	return readAddress(), true
}

// Roles returns the certified roles of an account.
func Roles(account Address) (roles []string) {
	wire.Begin()
	writeAddress(account)
	wire.Request(wire.Roles)
	for wire.Open('['); wire.More(']'); {
		roles = append(roles, wire.ReadString())
	}
	return roles
}

// Log writes a line that only traces and tests show.
func Log(text string) {
	wire.Begin()
	wire.WriteString(text)
	wire.Request(wire.Log)
}
