// SPDX-License-Identifier: Apache-2.0

// Package sample shows that types may come from other packages of the module.
package sample

import (
	"math/big"

	"vtchain/vt"
)

type State uint8

const (
	StateOpen State = iota
	StateOnHold
	Closed
)

type Words []string

type Sample struct {
	Flag     bool
	Small    int32
	Large    int64
	Amount   vt.Amount
	Big      *big.Int
	Price    vt.Decimal
	Grid     [][]*int64
	Words    Words
	SomeText string
	Data     []byte
	Who      vt.Address
	Asset    vt.Asset
	State    State
	Maybe    *State
}
