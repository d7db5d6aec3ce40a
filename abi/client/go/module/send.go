// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"time"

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
	// Repeated means that an earlier transaction with this request id had run. The other
	// fields describe that one; Run is nil if the node has pruned its block.
	Repeated bool `json:"repeated"`
}

// A Payment is a transfer in whole units.
type Payment struct {
	To Address
	// Amount is a decimal number, such as "12.5".
	Amount string
	// Asset is an id, ISSUER/SYMBOL, the symbol of a native asset, or "" for the chain's token.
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

// Send signs a transaction of any kind, and waits until it is final. It runs at most once.
// By default it has a random request id, and expires after 5 minutes.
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

func (c *Client) send(ctx context.Context, signer Signer, payload records.Payload, options []SendOption) (*Outcome, error) {
	d, err := c.newDraft(ctx, identityOf(signer), payload, options)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	for pause := backoffFirst; ; pause = min(2*pause, backoffMax) {
		outcome, err := c.attempt(ctx, signer, d, options)
		// Expired bytes never run, and the key keeps all other attempts from running twice.
		if d.keyed == nil || rejectionCode(err) != "request_expired" || time.Since(began) >= c.timeout {
			return outcome, err
		}
		// Each expired attempt makes an idle chain produce a block.
		sleep(ctx, pause)
	}
}

// attempt signs once, and waits for the outcome.
func (c *Client) attempt(ctx context.Context, signer Signer, d draft, options []SendOption) (*Outcome, error) {
	if d.needsNonce() {
		return c.attemptInTurn(ctx, signer, d, options)
	}
	envelope, err := c.envelopeFor(ctx, d)
	if err != nil {
		return nil, err
	}
	tx, err := c.signAndSubmit(ctx, signer, d, envelope)
	if err != nil {
		return nil, err
	}
	return c.Wait(ctx, tx, options...)
}

func (c *Client) attemptInTurn(ctx context.Context, signer Signer, d draft, options []SendOption) (*Outcome, error) {
	stored, _ := c.nonces.LoadOrStore(senderOf(signer), newNonces())
	account := stored.(*nonces)
	tx, nonce, err := c.enterMempool(ctx, account, signer, d)
	if err != nil {
		return nil, err
	}
	outcome, err := c.Wait(ctx, tx, options...)
	account.release(nonce, err == nil || as[ExecutionError](err) != nil)
	return outcome, err
}

// enterMempool signs and submits in the account's turn. Only on success is the nonce
// still reserved.
func (c *Client) enterMempool(ctx context.Context, account *nonces, signer Signer, d draft) (tx SignedTransaction, nonce uint64, err error) {
	if err := account.beginTurn(ctx, c.timeout); err != nil {
		return tx, 0, err
	}
	defer func() { <-account.turn }()
	envelope, err := c.envelopeFor(ctx, d)
	if err != nil {
		return tx, 0, err
	}
	envelope.Nonce = account.reserve(envelope.Nonce)
	// A deferred release also covers a panic in the signer or the callback.
	isReceived := false
	defer func() {
		if isReceived {
			account.markTaken()
		} else {
			account.release(envelope.Nonce, false)
		}
	}()
	tx, err = c.signAndSubmit(ctx, signer, d, envelope)
	isReceived = err == nil
	return tx, envelope.Nonce, err
}

func (c *Client) signAndSubmit(ctx context.Context, signer Signer, d draft, envelope Envelope) (SignedTransaction, error) {
	tx, err := SignTransaction(signer, d.payload, envelope)
	if err == nil && d.onSigned != nil {
		err = d.onSigned(tx)
	}
	if err != nil {
		return tx, err
	}
	// No refusal may hide that an earlier attempt has run.
	_, err = c.deliver(ctx, tx, api.StageReceived, d.isRepeat)
	return tx, err
}
