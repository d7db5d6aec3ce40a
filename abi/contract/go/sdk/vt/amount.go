// SPDX-License-Identifier: Apache-2.0

package vt

import (
	"math/bits"

	"vtchain/wire"
)

// An Amount is 0 to 2^128 - 1 smallest units. Amounts can be compared with ==.
// A result outside of that range fails the call with Overflow.
type Amount struct{ high, low uint64 }

// AmountOf returns n units.
func AmountOf(n int64) Amount {
	if n < 0 {
		wire.Abort("Overflow", "an amount cannot be negative")
	}
	return Amount{low: uint64(n)}
}

// ParseAmount reads decimal digits.
func ParseAmount(text string) (Amount, error) {
	high, low, length := wire.ParseDigits(text)
	if length == 0 || length != len(text) {
		return Amount{}, wire.NewError("TypeError", "expected the digits of an amount")
	}
	return Amount{high, low}, nil
}

// String returns the decimal digits.
func (a Amount) String() string { return wire.Digits(a.high, a.low) }

// Int64 returns the amount, and whether it fits.
func (a Amount) Int64() (int64, bool) { return int64(a.low), a.high == 0 && int64(a.low) >= 0 }

// IsZero reports whether a is 0.
func (a Amount) IsZero() bool { return a == Amount{} }

// Less reports whether a < b.
func (a Amount) Less(b Amount) bool {
	return a.high < b.high || a.high == b.high && a.low < b.low
}

// Add returns a + b.
func (a Amount) Add(b Amount) Amount {
	low, carry := bits.Add64(a.low, b.low, 0)
	high, carry := bits.Add64(a.high, b.high, carry)
	if carry != 0 {
		wire.Abort("Overflow", "the sum is out of range")
	}
	return Amount{high, low}
}

// Sub returns a - b.
func (a Amount) Sub(b Amount) Amount {
	low, borrow := bits.Sub64(a.low, b.low, 0)
	high, borrow := bits.Sub64(a.high, b.high, borrow)
	if borrow != 0 {
		wire.Abort("Overflow", "the difference is out of range")
	}
	return Amount{high, low}
}

// Mul returns a * b.
func (a Amount) Mul(b Amount) Amount {
	if a.high == 0 {
		a, b = b, a
	}
	high, low := bits.Mul64(a.low, b.low)
	lost, middle := bits.Mul64(a.high, b.low)
	high, carry := bits.Add64(high, middle, 0)
	if b.high|lost|carry != 0 {
		wire.Abort("Overflow", "the product is out of range")
	}
	return Amount{high, low}
}

// Div returns a / b, rounded down.
func (a Amount) Div(b Amount) Amount {
	if b.IsZero() {
		wire.Abort("Overflow", "division by zero")
	}
	if b.high == 0 {
		low, _ := bits.Div64(a.high%b.low, a.low, b.low)
		return Amount{a.high / b.low, low}
	}
	// The quotient has at most 64 bits here. Long division finds one at a time.
	var quotient uint64
	for shift := bits.LeadingZeros64(b.high); shift >= 0; shift-- {
		part := Amount{b.high<<shift | b.low>>(64-shift), b.low << shift}
		if !a.Less(part) {
			a = a.Sub(part)
			quotient |= 1 << shift
		}
	}
	return Amount{low: quotient}
}

// Mod returns the remainder of a / b.
func (a Amount) Mod(b Amount) Amount { return a.Sub(a.Div(b).Mul(b)) }

func readAmount() Amount {
	negative, high, low := wire.ReadNumber()
	if negative {
		wire.Mismatch("an amount, which cannot be negative")
	}
	return Amount{high, low}
}

func writeAmount(a Amount) { wire.WriteNumber(false, a.high, a.low) }
