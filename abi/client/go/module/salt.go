// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"crypto/rand"
	"encoding/binary"
	"math/big"

	"vtchain/client/api"
	"vtchain/client/records"
)

const (
	saltMin       = 1 << 52
	extraGasRange = 1 << 16
)

// RandomSalt returns a random height that no chain reaches, for [Envelope.ValidUntil].
func RandomSalt() uint64 {
	var bits [8]byte
	rand.Read(bits[:]) // It never returns an error.
	return saltMin + binary.LittleEndian.Uint64(bits[:])%saltMin
}

// salted gives equal transactions different ids. core/wire/salt.h defines the method.
func (e Envelope) salted(ctx context.Context, n *node, d draft, status api.ChainStatusResult) (Envelope, error) {
	salt := RandomSalt()
	if e.ValidUntil == 0 {
		e.ValidUntil = salt
		return e, nil
	}
	if !records.IsMetered(d.payload) {
		e.GasLimit = salt
		return e, nil
	}
	extra := int64(salt % extraGasRange)
	if contracts := status.Contracts; contracts != nil {
		if limit := uint64(contracts.BlockGas); uint64(extra) > limit-min(limit, e.GasLimit) {
			extra = -(extra % int64(e.GasLimit/1024+1))
		}
	}
	// The status of a chain without contracts lacks the gas price.
	quote, err := n.rpc().TxFee(ctx, api.TxFeeParams{
		Kind: uint64(records.KindOf(d.payload)), Payload: d.encoded, Gas: api.Uint64(1),
	})
	if err != nil {
		return e, err
	}
	price, err := ParseAmount(quote.Gas, uint8(status.Gas.Decimals))
	if err != nil {
		return e, n.unavailable("its gas price is malformed")
	}
	if d.fee != nil && extra > 0 {
		least, err := ParseAmount(quote.Units, 0)
		if err != nil {
			return e, n.unavailable("its fee is malformed")
		}
		for ; extra > 0; extra /= 2 {
			fee := new(big.Int).SetUint64(e.GasLimit + uint64(extra) - 1)
			if fee.Mul(fee, price).Add(fee, least).Cmp(e.Fee) <= 0 {
				break
			}
		}
		e.GasLimit += uint64(extra)
		return e, nil
	}
	e.Fee = new(big.Int).Add(e.Fee, price.Mul(price, big.NewInt(extra)))
	if e.Fee.Sign() < 0 {
		e.Fee.SetInt64(0)
	}
	e.GasLimit += uint64(extra)
	return e, nil
}
