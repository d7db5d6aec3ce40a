// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"context"
	"fmt"

	"vtchain/client/api"
	"vtchain/client/records"
)

const validForDefault = 1000

// A draft is a transaction that still lacks its envelope.
type draft struct {
	sendOptions
	sender  identity
	payload records.Payload
	encoded []byte
	keyed   *RequestID
	// isRepeat means that the key is known to be used.
	isRepeat bool
}

// newDraft checks the options and settles the gas limit.
func (c *Client) newDraft(ctx context.Context, sender identity, payload records.Payload, options []SendOption) (d draft, err error) {
	d = draft{sendOptions: collect(options), sender: sender, payload: payload}
	if d.keyed, err = d.keyedRequest(); err != nil {
		return d, err
	}
	if d.encoded, err = records.Encode(payload); err != nil || d.gasLimit != nil {
		return d, err
	}
	d.gasLimit = new(uint64)
	if method, params := d.simulation(); method != "" {
		err = c.failover.run(ctx, c.timeout, func(n *node) error {
			return d.estimateGas(ctx, n, method, params)
		})
	}
	return d, err
}

// simulation returns the call that tries a kind which runs packages. The others need no gas.
func (d draft) simulation() (method string, params any) {
	sender := d.sender.address()
	switch payload := d.payload.(type) {
	case *records.TxCompound:
		return "tx.simulate", api.TxSimulateParams{Caller: sender, Payload: d.encoded}
	case *records.TxInvoke:
		params := api.ContractSimulateParams{
			Address: payload.Contract, Package: payload.Code, Caller: &sender,
			Input: api.Hex(payload.Input), Asset: payload.Asset.String(),
		}
		if payload.Amount != nil {
			params.Units = payload.Amount.String()
		}
		return "contract.simulate", params
	}
	return "", nil
}

func (d *draft) estimateGas(ctx context.Context, n *node, method string, params any) error {
	var trial api.TxSimulateResult
	err := n.Call(ctx, method, params, &trial)
	if err == nil {
		err = failureOf(trial.Code, trial.Text, trial.Run, nil)
	}
	if err == nil {
		*d.gasLimit = uint64(trial.GasEstimate)
	}
	if err == nil || d.keyed == nil || as[UnavailableError](err) != nil {
		return err
	}
	// A repeat may fail only because the first attempt has run. It runs nothing, so it needs
	// no gas, and its submission returns the first outcome.
	found, lookupErr := n.rpc().LedgerRequest(ctx, api.LedgerRequestParams{Sender: d.sender.address(), ID: d.keyed.ID})
	d.isRepeat = found.Value != nil
	if d.isRepeat || lookupErr != nil && as[RPCError](lookupErr) == nil {
		return lookupErr
	}
	return err
}

// envelopeFor returns an envelope with a request id, or with the next nonce according to one node.
func (c *Client) envelopeFor(ctx context.Context, d draft) (envelope Envelope, err error) {
	err = c.failover.run(ctx, c.timeout, func(n *node) (err error) {
		envelope, err = c.prepare(ctx, n, d)
		return err
	})
	return envelope, err
}

func (c *Client) prepare(ctx context.Context, n *node, d draft) (Envelope, error) {
	status, err := n.rpc().ChainStatus(ctx)
	if err != nil {
		return Envelope{}, err
	}
	id := status.ChainID
	if c.chainID.CompareAndSwap(nil, &id); id != *c.chainID.Load() {
		return Envelope{}, &AccessError{n.url, fmt.Sprintf("it serves the chain %v, not %v", id, c.chainID.Load())}
	}
	envelope := Envelope{ChainID: id, GasLimit: d.saltedGas()}
	if !d.needsNonce() {
		if envelope.RequestID, err = d.chooseRequest(ctx, n, status); err != nil {
			return Envelope{}, err
		}
	}
	if envelope.RequestID == nil {
		if envelope.Nonce, err = n.nextNonce(ctx, d.sender.address(), status); err != nil {
			return Envelope{}, err
		}
		envelope.ValidUntil = uint64(status.FinalHeight) + cmp.Or(d.validFor, validForDefault)
	}
	if d.fee != nil {
		envelope.Fee, err = ParseAmount(*d.fee, uint8(status.Gas.Decimals))
		return envelope, err
	}
	price, err := n.rpc().TxFee(ctx, api.TxFeeParams{
		Kind: uint64(records.KindOf(d.payload)), Payload: d.encoded, Gas: &envelope.GasLimit,
		Signatures: d.sender.threshold(),
	})
	if err != nil {
		return Envelope{}, err
	}
	if envelope.Fee, err = ParseAmount(price.Units, 0); err != nil {
		return Envelope{}, n.unavailable("its fee is malformed")
	}
	return envelope, nil
}

func (n *node) nextNonce(ctx context.Context, sender Address, status api.ChainStatusResult) (uint64, error) {
	account, err := n.rpc().AccountGet(ctx, api.AccountGetParams{Address: sender, Count: api.Uint64(1)})
	if err != nil {
		return 0, err
	}
	if account.NextNonce == nil {
		return 0, n.unavailable(faultOf(status.Halted, status.QuorumReachable, false))
	}
	return uint64(*account.NextNonce), nil
}
