// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"fmt"
	"slices"

	"vtchain/client/api"
	"vtchain/client/records"
)

// A keyCheck keeps payments on a subchain from a key that was replaced on the parent chain,
// which the subchain's ledger cannot know. It asks once for each recipient.
type keyCheck struct {
	// ask runs a question on a node.
	ask func(question func(*node) error) error
	// parent is empty for a main chain, and once the node has withheld it.
	parent string
	faults map[Address]string
}

func newKeyCheck(ask func(func(*node) error) error, parent string) *keyCheck {
	return &keyCheck{ask: ask, parent: parent, faults: map[Address]string{}}
}

// asking returns the same node for questions about a chain that it may withhold.
func (n *node) asking(chain string) *node {
	return &node{url: n.url, token: n.token, chain: chain, http: n.http, timeout: n.timeout, keepsDenials: true}
}

// isWithheld reports whether the node denies the question, does not run the chain or lacks
// the method. Any other failure says nothing about the keys.
func isWithheld(err error) bool {
	answer := as[RPCError](err)
	return answer != nil && slices.Contains([]int{api.CodeDenied, api.CodeNotFound, api.CodeMethod}, answer.Code)
}

// check returns a [*RejectedError], the failure of a request, or nil. The request id may be nil.
// A repeat passes, because it must get the first outcome.
func (k *keyCheck) check(ctx context.Context, sender Address, payload records.Payload, request *RequestID) error {
	fault, err := k.fault(ctx, sender, payload)
	if fault == "" {
		return err
	}
	lead := "nothing was sent"
	if request != nil {
		var isRepeat bool
		err := k.ask(func(n *node) (err error) {
			isRepeat, err = n.hasRequest(ctx, sender, request)
			return err
		})
		if err != nil || isRepeat {
			return err
		}
		lead = "this attempt was not sent, but an earlier one may still run, so keep the request id"
	}
	return &RejectedError{Code: "other_key", Message: lead + ": " + fault}
}

// checkBatch returns the first refusal, the failure of a request, or nil.
func (k *keyCheck) checkBatch(ctx context.Context, txs []SignedTransaction) error {
	for i := 0; i < len(txs) && k.parent != ""; i++ {
		tx, err := DecodeTransaction(txs[i].Raw)
		if err != nil {
			continue // The node judges it.
		}
		var isKnown bool
		fault, err := k.fault(ctx, tx.Sender, tx.Payload)
		if fault != "" {
			isKnown, err = k.isKnown(ctx, txs[i])
		}
		if err != nil {
			return err
		}
		if fault != "" && !isKnown {
			return &RejectedError{Code: "other_key", Message: fmt.Sprintf(
				"transaction %d of %d stops the batch; an earlier call may have sent some of it, "+
					"so do not sign it again: %s", i+1, len(txs), fault)}
		}
	}
	return nil
}

// fault describes the first recipient that must not be paid, or is empty.
func (k *keyCheck) fault(ctx context.Context, sender Address, payload records.Payload) (string, error) {
	for _, to := range records.Recipients(payload) {
		// A contract has no key, and a conversion pays nobody else.
		if k.parent == "" || to[0] == 0 || to == sender {
			continue
		}
		if _, isAsked := k.faults[to]; !isAsked {
			err := k.ask(func(n *node) (err error) {
				k.faults[to], err = k.compareKeys(ctx, n, to)
				return err
			})
			if err != nil {
				return "", err
			}
		}
		if fault := k.faults[to]; fault != "" {
			return fault, nil
		}
	}
	return "", nil
}

func (k *keyCheck) compareKeys(ctx context.Context, n *node, account Address) (string, error) {
	there, err := n.asking(k.parent).rpc().MovesKey(ctx, api.MovesKeyParams{Account: account})
	if isWithheld(err) {
		k.parent = ""
		return "", nil
	}
	if err != nil || there.Value == nil {
		return "", err
	}
	here, err := n.asking(n.chain).rpc().MovesKey(ctx, api.MovesKeyParams{Account: account})
	// A chain below rule version 3 denies the question, and has only original keys.
	if err != nil && !isWithheld(err) {
		return "", err
	}
	key := account
	if here.Value != nil {
		key = here.Value.Key
	}
	if key == there.Value.Key {
		return "", nil
	}
	return fmt.Sprintf("%[1]v has replaced its key on %[2]s, but another key, which may be lost or stolen, "+
		"rules on %[3]s; have its owner run `vtchain account rotate --chain %[3]s --key OLD --to NEW`, or "+
		"use AllowOtherKey or SubmitManyUnchecked if you trust that key", account, k.parent, n.chain), nil
}

// hasRequest asks in this order, so that an attempt which becomes final meanwhile is not missed.
func (n *node) hasRequest(ctx context.Context, sender Address, request *RequestID) (bool, error) {
	waiting, err := n.rpc().TxWaiting(ctx, api.TxWaitingParams{Address: sender, ID: request.ID})
	// An older node or a light node cannot tell.
	if as[RPCError](err) == nil && (err != nil || waiting.Tx != nil) {
		return err == nil, err
	}
	ran, err := n.rpc().LedgerRequest(ctx, api.LedgerRequestParams{Sender: sender, ID: request.ID})
	return ran.Value != nil, err
}

// isKnown reports whether the node has it already. To reject it would invite a second payment.
func (k *keyCheck) isKnown(ctx context.Context, signed SignedTransaction) (isKnown bool, err error) {
	tx, malformed := DecodeTransaction(signed.Raw)
	if malformed != nil {
		return false, nil
	}
	err = k.ask(func(n *node) (err error) {
		if tx.RequestID != nil {
			if isKnown, err = n.hasRequest(ctx, tx.Sender, tx.RequestID); isKnown || err != nil {
				return err
			}
		}
		found, err := n.rpc().TxGet(ctx, api.TxGetParams{ID: tx.ID})
		isKnown = found.Where != "unknown"
		return err
	})
	return isKnown, err
}

// newBatchCheck retries each of its questions on any node.
func (c *Client) newBatchCheck(ctx context.Context) (*keyCheck, error) {
	k := newKeyCheck(func(question func(*node) error) error {
		return c.failover.retry(ctx, c.timeout, onAnyNode, question)
	}, "")
	if parent := c.parent.Load(); parent != nil {
		k.parent = *parent
		return k, nil
	}
	return k, k.ask(func(n *node) error {
		status, err := n.asking(n.chain).rpc().ChainStatus(ctx)
		if isWithheld(err) {
			return nil // The client may have only the right to submit.
		}
		if err == nil {
			k.parent = status.Parent
			c.parent.Store(&status.Parent)
		}
		return err
	})
}
