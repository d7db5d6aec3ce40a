// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"encoding/json"
	"net/url"
	"slices"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
)

const (
	batchCountMax = 1024
	batchBytesMax = 512 << 10
)

// SubmitMany submits transactions that no node has seen yet, in binary batches. It
// returns, in their order, nil for each that a node has received, and otherwise the error
// of [Client.Submit]. Nothing more is sent after an error other than a [*RejectedError].
func (c *Client) SubmitMany(ctx context.Context, txs []SignedTransaction) []error {
	results := make([]error, 0, len(txs))
	// Each step after a failure would wait for the timeout again.
	var failure error
	for len(results) < len(txs) {
		b := newBatch(txs[len(results):])
		if failure == nil {
			failure = c.failover.retry(ctx, c.timeout, onAnyNode, func(n *node) error { return b.offer(ctx, n) })
		}
		for i, tx := range b.txs {
			var err error
			switch {
			case b.taken[i]:
			case failure == nil:
				// Only deliver knows when to retry, and what a rejection proves.
				if _, err = c.deliver(ctx, tx, api.StageReceived, b.mayBeHeld); as[RejectedError](err) == nil {
					failure = err
				}
			case b.mayBeHeld:
				err = &OutcomeUnknownError{tx, failure}
			default:
				err = &UnavailableError{"not submitted after a failure", failure.Error()}
			}
			results = append(results, err)
		}
	}
	return results
}

// A batch is one request to /submit.
type batch struct {
	txs   []SignedTransaction
	body  []byte
	taken []bool
	// mayBeHeld means that a node may have them although it did not say so.
	mayBeHeld bool
}

// newBatch takes as many of the first transactions as fit, and at least one.
func newBatch(txs []SignedTransaction) *batch {
	b := new(batch)
	for i, tx := range txs[:min(len(txs), batchCountMax)] {
		data := wire.Sized(tx.Raw)
		if i > 0 && len(b.body)+len(data) > batchBytesMax {
			break
		}
		b.txs, b.body = txs[:i+1], append(b.body, data...)
	}
	b.taken = make([]bool, len(b.txs))
	return b
}

func (b *batch) offer(ctx context.Context, n *node) error {
	wasSentBefore := b.mayBeHeld
	b.mayBeHeld = true
	text, err := n.post(ctx, "/submit/"+url.PathEscape(n.chain), "application/octet-stream", b.body)
	if err == nil && !b.read(text) {
		err = n.unavailable("the answer to a batch is malformed")
	}
	// A node that refuses may lack the route. If it is more, tx.submit will tell.
	if err != nil && as[AccessError](err) == nil {
		return err
	}
	b.mayBeHeld = wasSentBefore
	return nil
}

// read reports whether the answer is well-formed, and only then takes it.
func (b *batch) read(text []byte) bool {
	var answer struct {
		Count   int
		Refused []struct{ Index, Count uint16 }
	}
	if json.Unmarshal(text, &answer) != nil || answer.Count != len(b.txs) || answer.Refused == nil {
		return false
	}
	taken := slices.Repeat([]bool{true}, len(b.txs))
	for _, run := range answer.Refused {
		end := int(run.Index) + int(run.Count)
		if run.Count == 0 || end > len(taken) {
			return false
		}
		clear(taken[run.Index:end])
	}
	b.taken = taken
	return true
}
