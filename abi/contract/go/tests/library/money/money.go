// SPDX-License-Identifier: Apache-2.0

// Package money stands for a library from another module, with text marshalers.
package money

import (
	"encoding/hex"
	"errors"
	"strconv"
)

// A Decimal has two decimal places.
type Decimal struct{ cents int64 }

// Half returns d / 2.
func (d Decimal) Half() Decimal { return Decimal{d.cents / 2} }

func (d Decimal) MarshalText() ([]byte, error) {
	return strconv.AppendFloat(nil, float64(d.cents)/100, 'f', 2, 64), nil
}

func (d *Decimal) UnmarshalText(text []byte) error {
	value, err := strconv.ParseFloat(string(text), 64)
	d.cents = int64(value * 100)
	return err
}

// An ID is like a UUID.
type ID [2]byte

func (id ID) MarshalText() ([]byte, error) { return hex.AppendEncode(nil, id[:]), nil }

func (id *ID) UnmarshalText(text []byte) error {
	if len(text) != 2*len(id) {
		return errors.New("an id has four digits")
	}
	_, err := hex.Decode(id[:], text)
	return err
}
