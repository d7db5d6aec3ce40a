// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"fmt"

	"vtchain/client/api"
	"vtchain/client/records"
)

// An Outcome is a transaction that is final and has succeeded.
type Outcome struct {
	ID      Hash        `json:"id"`
	Height  uint64      `json:"height"`
	Index   uint64      `json:"index"`
	Receipt api.Receipt `json:"receipt"`
	// Run is set for a contract's and for a compound transaction.
	Run *api.Run `json:"run"`
}

// A Payment is a transfer in whole units.
type Payment struct {
	To Address
	// Amount is a decimal number, such as "12.5".
	Amount string
	// Asset is an id, the symbol of a native asset, or "" for the chain's token.
	Asset string
	Memo  string
}

// Payment returns the action of [Client.Transfer], for [Client.SendAll].
func (c *Client) Payment(ctx context.Context, payment Payment) (*records.TxTransfer, error) {
	// The zero address burns what it gets, which a forgotten field must not do.
	if payment.To == (Address{}) {
		return nil, badInput("the payment has no recipient; set To")
	}
	units, asset, err := c.Units(ctx, payment.Amount, payment.Asset)
	if err != nil {
		return nil, err
	}
	return &records.TxTransfer{To: payment.To, Asset: asset, Amount: units, Memo: payment.Memo}, nil
}

// Transfer makes a payment, and waits until it is final.
func (c *Client) Transfer(ctx context.Context, signer Signer, payment Payment, options ...SendOption) (*Outcome, error) {
	payload, err := c.Payment(ctx, payment)
	if err != nil {
		return nil, err
	}
	return c.Send(ctx, signer, payload, options...)
}

// Send signs a transaction of any kind, exactly once, and waits until it is final.
func (c *Client) Send(ctx context.Context, signer Signer, payload records.Payload, options ...SendOption) (*Outcome, error) {
	if collect(options).sponsor != (Address{}) {
		return c.SendAll(ctx, signer, []records.Payload{payload}, options...)
	}
	return c.send(ctx, signer, payload, options)
}

// SendAll sends 1 to 64 actions in one transaction, in which all succeed or none does.
func (c *Client) SendAll(ctx context.Context, signer Signer, actions []records.Payload, options ...SendOption) (*Outcome, error) {
	payload, err := records.Compound(collect(options).sponsor, actions...)
	if err != nil {
		return nil, err
	}
	return c.send(ctx, signer, payload, options)
}

// A draft is a transaction that still lacks its envelope.
type draft struct {
	sendOptions
	signer  Signer
	payload records.Payload
	encoded []byte
}

func (c *Client) send(ctx context.Context, signer Signer, payload records.Payload, options []SendOption) (*Outcome, error) {
	encoded, err := records.Encode(payload)
	if err != nil {
		return nil, err
	}
	d := draft{collect(options), signer, payload, encoded}
	if d.gasLimit == nil {
		if d.gasLimit, err = c.estimateGas(ctx, d); err != nil {
			return nil, err
		}
	}
	stored, _ := c.nonces.LoadOrStore(senderOf(signer), newNonces())
	account := stored.(*nonces)
	tx, nonce, err := c.enterMempool(ctx, account, d)
	if err != nil {
		return nil, err
	}
	outcome, err := c.Wait(ctx, tx, options...)
	account.release(nonce, err == nil || as[ExecutionError](err) != nil)
	return outcome, err
}

// estimateGas simulates the kinds that run packages. The others need no gas.
func (c *Client) estimateGas(ctx context.Context, d draft) (*uint64, error) {
	var trial api.TxSimulateResult
	var err error
	sender := senderOf(d.signer)
	switch payload := d.payload.(type) {
	case *records.TxCompound:
		trial, err = c.RPC.TxSimulate(ctx, api.TxSimulateParams{Caller: sender, Payload: d.encoded})
	case *records.TxInvoke:
		params := api.ContractSimulateParams{
			Address: payload.Contract, Package: payload.Code, Caller: &sender,
			Input: api.Hex(payload.Input), Asset: payload.Asset.String(),
		}
		if payload.Amount != nil {
			params.Units = payload.Amount.String()
		}
		err = c.Call(ctx, "contract.simulate", params, &trial)
	default:
		return new(uint64), nil
	}
	if err != nil {
		return nil, err
	}
	return saltedEstimate(trial, d.validFor), failureOf(trial.Code, trial.Text, trial.Run, nil)
}

// enterMempool signs and submits in the account's turn. Only on success is the nonce
// still reserved.
func (c *Client) enterMempool(ctx context.Context, account *nonces, d draft) (tx SignedTransaction, nonce uint64, err error) {
	select {
	case account.turn <- struct{}{}:
		defer func() { <-account.turn }()
	case <-ctx.Done():
		return tx, 0, ctx.Err()
	}
	var envelope Envelope
	err = c.failover.run(ctx, c.timeout, func(n *node) (err error) {
		envelope, err = c.prepare(ctx, n, d)
		return err
	})
	if err != nil {
		return tx, 0, err
	}
	envelope.Nonce = account.reserve(envelope.Nonce)
	// A deferred release also covers a panic in the signer or the callback.
	isReceived := false
	defer func() {
		if !isReceived {
			account.release(envelope.Nonce, false)
		}
	}()
	if tx, err = SignTransaction(d.signer, d.payload, envelope); err == nil && d.onSigned != nil {
		err = d.onSigned(tx)
	}
	if err == nil {
		_, err = c.Submit(ctx, tx, api.StageReceived)
	}
	isReceived = err == nil
	return tx, envelope.Nonce, err
}

// prepare returns the envelope, with the next nonce according to one node.
func (c *Client) prepare(ctx context.Context, n *node, d draft) (Envelope, error) {
	status, err := n.rpc().ChainStatus(ctx)
	if err != nil {
		return Envelope{}, err
	}
	id := status.ChainID
	if c.chainID.CompareAndSwap(nil, &id); id != *c.chainID.Load() {
		return Envelope{}, &AccessError{n.url, fmt.Sprintf("it serves the chain %v, not %v", id, c.chainID.Load())}
	}
	account, err := n.rpc().AccountGet(ctx, api.AccountGetParams{Address: senderOf(d.signer), Count: api.Uint64(1)})
	if err != nil {
		return Envelope{}, err
	}
	if account.NextNonce == nil {
		return Envelope{}, n.unavailable("it has not caught up yet")
	}
	envelope := Envelope{ChainID: id, Nonce: uint64(*account.NextNonce), GasLimit: *d.gasLimit}
	if d.validFor > 0 {
		envelope.ValidUntil = uint64(status.FinalHeight) + d.validFor
	}
	envelope = envelope.salted(d)
	if d.fee != nil {
		envelope.Fee, err = ParseAmount(*d.fee, uint8(status.Gas.Decimals))
		return envelope, err
	}
	price, err := n.rpc().TxFee(ctx, api.TxFeeParams{
		Kind: uint64(records.KindOf(d.payload)), Payload: d.encoded, Gas: d.gasLimit,
	})
	if err != nil {
		return Envelope{}, err
	}
	if envelope.Fee, err = ParseAmount(price.Units, 0); err != nil {
		return Envelope{}, n.unavailable("its fee is malformed")
	}
	return envelope, nil
}
