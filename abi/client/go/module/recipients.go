// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"fmt"

	"vtchain/client/api"
	"vtchain/client/records"
)

// A keyCheck keeps payments on a subchain from a key that was replaced on the parent chain,
// which the subchain's ledger cannot know. It asks one node, once for each recipient.
type keyCheck struct {
	here, parent *node
	isUnreadable bool
	verdicts     map[Address]bool
}

func newKeyCheck(n *node, parent string) *keyCheck {
	there := &node{url: n.url, token: n.token, chain: parent, http: n.http, timeout: n.timeout}
	return &keyCheck{here: n, parent: there, verdicts: map[Address]bool{}}
}

// check returns a [*RejectedError], the failure of a request, or nil. The request id may be nil.
func (k *keyCheck) check(ctx context.Context, sender Address, payload records.Payload, request *RequestID) error {
	for _, to := range records.Recipients(payload) {
		// A contract has no key, and a conversion pays nobody else.
		if k.isUnreadable || to[0] == 0 || to == sender {
			continue
		}
		isExposed, isKnown := k.verdicts[to]
		if !isKnown {
			var err error
			if isExposed, err = k.isExposed(ctx, to); err != nil {
				return err
			}
			k.verdicts[to] = isExposed
		}
		if isExposed {
			return k.refuse(ctx, sender, to, request)
		}
	}
	return nil
}

func (k *keyCheck) isExposed(ctx context.Context, account Address) (bool, error) {
	entry, err := k.parent.rpc().MovesKey(ctx, api.MovesKeyParams{Account: account})
	if err != nil && ctx.Err() == nil {
		// A parent that cannot be read must not get in the way of a payment.
		k.isUnreadable = true
		return false, nil
	}
	if err != nil || entry.Value == nil || entry.Value.Key == account {
		return false, err
	}
	keys, err := k.here.rpc().AccountsGet(ctx, api.AccountsGetParams{Account: account})
	if as[AccessError](err) != nil {
		// A chain below rule version 3 denies the question, and has only original keys.
		return true, nil
	}
	return keys.Value == nil || keys.Value.Key == account, err
}

// refuse lets a repeat pass, because that must get the first outcome.
func (k *keyCheck) refuse(ctx context.Context, sender, to Address, request *RequestID) error {
	if request != nil {
		first, err := k.here.rpc().LedgerRequest(ctx, api.LedgerRequestParams{Sender: sender, ID: request.ID})
		if err != nil || first.Value != nil {
			return err
		}
	}
	return &RejectedError{Code: "other_key", Message: fmt.Sprintf(
		"nothing was sent, because %[1]v has replaced its key on %[2]s, but its original key, which may be "+
			"lost or stolen, still rules on %[3]s; have its owner run `vtchain account rotate --chain %[3]s "+
			"--key ORIGINAL --to NEW`, or use AllowOtherKey or SubmitManyUnchecked if you trust that key",
		to, k.parent.chain, k.here.chain)}
}

// checkSigned passes what the node has already, because a rejection would invite a second payment.
func (k *keyCheck) checkSigned(ctx context.Context, signed SignedTransaction) error {
	tx, err := DecodeFullTransaction(signed.Raw)
	if err != nil {
		return nil // The node judges it.
	}
	refusal := k.check(ctx, tx.Sender, tx.Payload, tx.RequestID)
	if as[RejectedError](refusal) != nil {
		if found, err := k.here.rpc().TxGet(ctx, api.TxGetParams{ID: tx.ID}); err != nil || found.Where != "unknown" {
			return err
		}
	}
	return refusal
}

// checkBatch returns the first refusal, the failure of a request, or nil.
func (c *Client) checkBatch(ctx context.Context, n *node, txs []SignedTransaction) error {
	if c.parent.Load() == nil {
		status, err := n.rpc().ChainStatus(ctx)
		if as[AccessError](err) != nil || as[RPCError](err) != nil {
			return nil // The client may have only the right to submit.
		}
		if err != nil {
			return err
		}
		c.parent.Store(&status.Parent)
	}
	parent := *c.parent.Load()
	if parent == "" {
		return nil
	}
	keys := newKeyCheck(n, parent)
	for i, tx := range txs {
		if err := keys.checkSigned(ctx, tx); err != nil {
			if refusal := as[RejectedError](err); refusal != nil {
				refusal.Message = fmt.Sprintf("transaction %d of %d: %s", i+1, len(txs), refusal.Message)
			}
			return err
		}
	}
	return nil
}
