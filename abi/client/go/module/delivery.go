// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"errors"
	"slices"

	"vtchain/client/api"
)

// Submit submits a transaction that no node has seen yet, and returns at the stage.
// From the stage "final" on, one that has failed gives the error of [Client.Wait].
func (c *Client) Submit(ctx context.Context, tx SignedTransaction, stage api.Stage) (api.TxSubmitResult, error) {
	result, err := c.deliver(ctx, tx, stage, false)
	if err == nil && (stage == api.StageFinal || stage == api.StageExecuted) &&
		(result.Receipt == nil || result.Receipt.Code != "done") {
		_, err = c.Wait(ctx, tx)
	}
	return result, err
}

// Wait submits a transaction that may have been sent, and waits for its outcome. These bytes
// run at most once. Until they expire, that may be after a rejection.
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
	return &Outcome{result.ID, uint64(*result.Height), uint64(*result.Index), *receipt, result.Run, result.Repeated}, nil
}

// deliver submits the same bytes again and again; the chain executes them at most once.
// Once any node may hold them, only a proven rejection is a known outcome.
func (c *Client) deliver(ctx context.Context, tx SignedTransaction, stage api.Stage, mayBeHeld bool) (api.TxSubmitResult, error) {
	var result api.TxSubmitResult
	err := c.failover.retry(ctx, c.timeout, onAnyNode, func(n *node) (err error) {
		wasSentBefore := mayBeHeld
		mayBeHeld = true
		// The node must answer before the request times out.
		waitMs := uint64(min(n.timeout.Milliseconds()/2+1, 60_000))
		result, err = n.rpc().TxSubmit(ctx, api.TxSubmitParams{Raw: tx.Raw, Wait: stage, TimeoutMs: waitMs})
		if err == nil && result.Height != nil {
			c.failover.health.recordWrite(n, uint64(*result.Height))
		}
		if as[AccessError](err) != nil {
			mayBeHeld = wasSentBefore
		} else if as[RejectedError](err) != nil || as[RPCError](err) != nil {
			code := rejectionCode(err)
			mayBeHeld = isUndecided(code) || wasSentBefore && !isRejectedForGood(ctx, n, tx, code)
			// Another node may hold what this one rejects.
			if mayBeHeld || isRejectedForNow(code) {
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

// rejectionCode returns the code of a rejection, or "" for any other error.
func rejectionCode(err error) string {
	if rejected := as[RejectedError](err); rejected != nil {
		return rejected.Code
	}
	return ""
}

// isUndecided reports that another attempt with this request id may run, or may have run.
func isUndecided(code string) bool { return code == "request_pending" || code == "request_forgotten" }

// isRejectedForNow reports a rejection that passes when the sender's earlier
// transactions are final.
func isRejectedForNow(code string) bool { return code == "pool_sender_full" || code == "nonce_gap" }

// isSuperseded reports that a proof from another chain has become useless. It takes effect at
// most once, so a fresh one may replace it.
func isSuperseded(code string) bool {
	return code == "not_vouched" || code == "move_over" || code == "controls_outdated"
}

// isRejectedForGood reports that a new transaction cannot repeat the effect of this one.
func isRejectedForGood(ctx context.Context, n *node, tx SignedTransaction, code string) bool {
	return code == "request_conflict" || code == "request_expired" || isSuperseded(code) ||
		(code == "replay" || code == "expired") && hasAllBlocks(ctx, n) && isUnknown(ctx, n, tx)
}

// A gateway may have changed to this node after another one gave the rejection.
func isUnknown(ctx context.Context, n *node, tx SignedTransaction) bool {
	found, err := n.rpc().TxGet(ctx, api.TxGetParams{ID: tx.ID})
	return err == nil && found.Where == "unknown"
}

// A node without all blocks calls even an executed transaction a replay.
func hasAllBlocks(ctx context.Context, n *node) bool {
	status, err := n.rpc().ChainStatus(ctx)
	if err != nil || !status.CaughtUp {
		return false
	}
	if status.FirstHeight > 1 || status.Retention != nil && status.Retention.CompleteFrom > 1 {
		return false
	}
	if status.FirstHeight == 1 {
		return true
	}
	// A light node reports 0, whatever its data nodes have pruned.
	var about struct{ Roles []string }
	return n.Call(ctx, "node.status", nil, &about) == nil && !slices.Contains(about.Roles, "ordinary")
}
