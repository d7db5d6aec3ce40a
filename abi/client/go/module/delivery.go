// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"errors"

	"vtchain/client/api"
)

// Submit submits a transaction that no node has seen yet, and returns at the stage.
func (c *Client) Submit(ctx context.Context, tx SignedTransaction, stage api.Stage) (api.TxSubmitResult, error) {
	return c.deliver(ctx, tx, stage, false)
}

// Wait settles a transaction that may have been sent, and is always safe to repeat.
// Of the options, only [UntilExecuted] applies.
func (c *Client) Wait(ctx context.Context, tx SignedTransaction, options ...SendOption) (*Outcome, error) {
	result, err := c.deliver(ctx, tx, collect(options).stage, true)
	// A light node reports a receipt only when the next block has proven it.
	if err == nil && result.Receipt == nil {
		result, err = c.deliver(ctx, tx, api.StageExecuted, true)
	}
	if err != nil {
		return nil, err
	}
	receipt := result.Receipt
	if receipt == nil || result.Height == nil || result.Index == nil {
		return nil, &OutcomeUnknownError{tx, errors.New("the node gave no receipt")}
	}
	if err := failureOf(receipt.Code, receipt.Text, result.Run, receipt); err != nil {
		return nil, err
	}
	return &Outcome{result.ID, uint64(*result.Height), uint64(*result.Index), *receipt, result.Run}, nil
}

// deliver submits the same bytes again and again; the chain executes them at most once.
// Once any node may hold them, only a proven rejection is a known outcome.
func (c *Client) deliver(ctx context.Context, tx SignedTransaction, stage api.Stage, mayBeHeld bool) (api.TxSubmitResult, error) {
	var result api.TxSubmitResult
	err := c.failover.submit(ctx, c.timeout, func(n *node) (err error) {
		wasSentBefore := mayBeHeld
		mayBeHeld = true
		// The node must answer before the request times out.
		waitMs := uint64(min(n.timeout.Milliseconds()/2+1, 60_000))
		result, err = n.rpc().TxSubmit(ctx, api.TxSubmitParams{Raw: tx.Raw, Wait: stage, TimeoutMs: waitMs})
		if err == nil && result.Height != nil {
			c.failover.health.recordWrite(n, uint64(*result.Height))
		}
		rejected := as[RejectedError](err)
		if as[AccessError](err) != nil {
			mayBeHeld = wasSentBefore
		} else if rejected != nil || as[RPCError](err) != nil {
			mayBeHeld = wasSentBefore && !isRejectedForGood(ctx, n, rejected)
			// Another node may hold what this one rejects.
			if mayBeHeld || isRejectedForNow(rejected) {
				return n.unavailable(err)
			}
		}
		return err
	})
	if err != nil && mayBeHeld {
		err = &OutcomeUnknownError{tx, err}
	}
	return result, err
}

// isRejectedForNow reports a rejection that passes when the sender's earlier
// transactions are final.
func isRejectedForNow(e *RejectedError) bool {
	return e != nil && (e.Code == "pool_sender_full" || e.Code == "nonce_gap")
}

// isRejectedForGood reports that no block has the transaction, and none can have it.
func isRejectedForGood(ctx context.Context, n *node, e *RejectedError) bool {
	if e == nil || e.Code != "replay" && e.Code != "expired" {
		return false
	}
	// A node that began with a snapshot calls even an executed transaction a replay.
	status, err := n.rpc().ChainStatus(ctx)
	return err == nil && status.FirstHeight <= 1
}
