// SPDX-License-Identifier: Apache-2.0

package client

import (
	"time"

	"vtchain/client/api"
)

// A SendOption changes how a transaction is signed or awaited.
type SendOption func(*sendOptions)

type sendOptions struct {
	stage    api.Stage
	fee      *string
	gasLimit *uint64
	sponsor  Address
	validFor uint64
	onSigned func(SignedTransaction) error

	requestKey    *string
	requestExpiry time.Duration
	isOrdered     bool
}

func collect(options []SendOption) sendOptions {
	collected := sendOptions{stage: api.StageFinal}
	for _, option := range options {
		option(&collected)
	}
	return collected
}

// WithFee sets the fee in whole units of the gas asset. The default is the minimum that
// the method "tx.fee" gives.
func WithFee(fee string) SendOption { return func(o *sendOptions) { o.fee = &fee } }

// WithGasLimit sets the gas limit. Without it, the kinds "invoke" and "compound"
// are simulated first, and are not sent if they would fail.
func WithGasLimit(gas uint64) SendOption { return func(o *sendOptions) { o.gasLimit = &gas } }

// WithSponsor names an account that has offered to pay the fee.
func WithSponsor(sponsor Address) SendOption { return func(o *sendOptions) { o.sponsor = sponsor } }

// WithRequestID names the order with a key of 1 to 256 bytes. The chain runs at most one
// transaction for each sender and key while it remembers the key, which is a day by default.
// A repeat returns the first outcome. The default is a random id.
func WithRequestID(key string) SendOption { return func(o *sendOptions) { o.requestKey = &key } }

// RequestExpiry is how long a transaction with a request id may wait for a block: 5 minutes
// by default. Without [WithRequestID], it may be at most 10 minutes.
func RequestExpiry(expiry time.Duration) SendOption {
	return func(o *sendOptions) { o.requestExpiry = expiry }
}

// Ordered uses the account's next nonce, and fails if another writer has that first.
func Ordered() SendOption { return func(o *sendOptions) { o.isOrdered = true } }

// ValidFor is how many blocks a transaction with a nonce may wait: 1,000 by default.
// It implies [Ordered].
func ValidFor(blocks uint32) SendOption {
	return func(o *sendOptions) { o.validFor = uint64(blocks) }
}

// UntilExecuted also waits for the block that proves the receipt.
func UntilExecuted() SendOption { return func(o *sendOptions) { o.stage = api.StageExecuted } }

// OnSigned runs store before any node sees the transaction. Store it there to survive a
// crash. If store fails, nothing is sent. It must not send with the same key.
// It runs again only if an attempt with [WithRequestID] expires and another one is signed.
func OnSigned(store func(SignedTransaction) error) SendOption {
	return func(o *sendOptions) { o.onSigned = store }
}
