// SPDX-License-Identifier: Apache-2.0

package client

import (
	"fmt"
	"math/big"
	"slices"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

const transactionVersion = 1

// An Envelope is what a transaction has besides its sender and its payload.
type Envelope struct {
	ChainID Hash
	Nonce   uint64
	// ValidUntil is the last height that may include it, or 0 for any.
	ValidUntil uint64
	GasLimit   uint64
	// Fee is in smallest units of the gas asset.
	Fee *big.Int
}

// A SignedTransaction can be stored as JSON and sent again after a restart.
type SignedTransaction struct {
	ID  Hash    `json:"id"`
	Raw api.Hex `json:"raw"`
}

// A DecodedTransaction is the content of a [SignedTransaction].
type DecodedTransaction struct {
	ID     Hash
	Sender Address
	Envelope
	Kind uint16
	// Payload is nil if the kind is newer than this SDK, or if PayloadBytes is malformed.
	Payload      records.Payload
	PayloadBytes []byte
}

// SignTransaction signs without a node. [Client.Send] fills in the envelope for you.
func SignTransaction(signer Signer, payload records.Payload, envelope Envelope) (SignedTransaction, error) {
	data, err := records.Encode(payload)
	if err != nil {
		return SignedTransaction{}, err
	}
	fee, err := wire.Amount(envelope.Fee)
	if err != nil {
		return SignedTransaction{}, badInput("fee: %w", err)
	}
	body := slices.Concat(
		wire.Uint(transactionVersion, 2), envelope.ChainID[:],
		wire.Uint(uint64(signer.Scheme()), 1), wire.Sized(signer.PublicKey()),
		wire.Uint(envelope.Nonce, 8), wire.Uint(envelope.ValidUntil, 8),
		wire.Uint(envelope.GasLimit, 8), fee,
		wire.Uint(uint64(records.KindOf(payload)), 2), wire.Sized(data))
	id := wire.TaggedHash("VTC/tx/1", body)
	signature, err := signer.Sign(id)
	if err != nil {
		return SignedTransaction{}, fmt.Errorf("signing failed: %w", err)
	}
	return SignedTransaction{id, append(body, wire.Sized(signature)...)}, nil
}

// DecodeTransaction decodes the bytes of a transaction. It does not verify the signature.
func DecodeTransaction(raw []byte) (*DecodedTransaction, error) {
	r := wire.Reader{Rest: raw}
	if r.Uint(2) != transactionVersion {
		return nil, badInput("the transaction has an unknown version")
	}
	tx := new(DecodedTransaction)
	tx.ChainID = r.Hash()
	tx.Sender = AddressOf(Scheme(r.Uint(1)), r.Sized())
	tx.Nonce, tx.ValidUntil, tx.GasLimit, tx.Fee = r.Uint(8), r.Uint(8), r.Uint(8), r.Amount()
	tx.Kind, tx.PayloadBytes = uint16(r.Uint(2)), r.Sized()
	tx.ID = wire.TaggedHash("VTC/tx/1", raw[:len(raw)-len(r.Rest)])
	r.Sized()
	if err := r.End(); err != nil {
		return nil, badInput("the transaction is malformed: %w", err)
	}
	if payload := records.NewPayload(tx.Kind); payload != nil && records.Decode(tx.PayloadBytes, payload) == nil {
		tx.Payload = payload
	}
	return tx, nil
}
