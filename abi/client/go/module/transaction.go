// SPDX-License-Identifier: Apache-2.0

package client

import (
	"fmt"
	"math/big"
	"slices"
	"time"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

const (
	transactionVersion  = 1
	transactionVersion3 = 3
	version3SizeMax     = 65536
	multisigScheme      = 3
	formOwnKey          = 0
	formAccount         = 1
	guardNonce          = 0
	guardRandomID       = 1
	guardRequestKey     = 2
	// noNonce is what the node reports as the nonce of a transaction with a request id.
	noNonce = 1<<53 - 1
)

// An Envelope is what a transaction has besides its sender and its payload.
type Envelope struct {
	ChainID Hash
	Nonce   uint64
	// ValidUntil is the last height that may include it, or 0 for any.
	ValidUntil uint64
	GasLimit   uint64
	// Fee is in smallest units of the gas asset.
	Fee *big.Int
	// RequestID replaces Nonce and ValidUntil.
	RequestID *RequestID
	// Version3 chooses the encoding of version 3 for a transaction with a nonce too.
	Version3 bool
}

// NewEnvelope returns an envelope without a nonce. Unless you set its RequestID, each transaction
// that is signed with it gets a random one, which expires in 5 minutes by this machine's clock.
func NewEnvelope(chainID Hash, gasLimit uint64, fee *big.Int) Envelope {
	return Envelope{ChainID: chainID, Nonce: noNonce, GasLimit: gasLimit, Fee: fee}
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
	// Signer is the address of the key that signs. It differs from Sender for [SignerFor].
	Signer Address
	Envelope
	Kind uint16
	// Payload is nil if the kind is newer than this SDK, or if PayloadBytes is malformed.
	Payload      records.Payload
	PayloadBytes []byte
}

// SignTransaction signs without a node. [Client.Send] fills in the envelope for you.
func SignTransaction(signer Signer, payload records.Payload, envelope Envelope) (SignedTransaction, error) {
	body, err := encodeUnsigned(identityOf(signer), payload, envelope)
	if err != nil {
		return SignedTransaction{}, err
	}
	id := wire.TaggedHash("VTC/tx/1", body)
	signature, err := signer.Sign(id)
	if err != nil {
		return SignedTransaction{}, fmt.Errorf("signing failed: %w", err)
	}
	return SignedTransaction{id, append(body, wire.Sized(signature)...)}, nil
}

func encodeUnsigned(sender identity, payload records.Payload, envelope Envelope) ([]byte, error) {
	data, err := records.Encode(payload)
	if err != nil {
		return nil, err
	}
	fee, err := wire.Amount(envelope.Fee)
	if err != nil {
		return nil, badInput("fee: %w", err)
	}
	if envelope.RequestID == nil && envelope.Nonce == noNonce {
		envelope.RequestID = RandomRequestID(time.Now().Add(requestExpiryDefault))
	}
	form, account := byte(formOwnKey), []byte(nil)
	if sender.account != nil {
		form, account, envelope.Version3 = formAccount, sender.account[:], true
	}
	guard, err := envelope.encodeGuard()
	if err != nil {
		return nil, err
	}
	version := wire.Uint(transactionVersion, 2)
	if envelope.Version3 || envelope.RequestID != nil {
		version = append(wire.Uint(transactionVersion3, 2), form)
	}
	return slices.Concat(
		version, envelope.ChainID[:], account, wire.Uint(uint64(sender.scheme), 1), wire.Sized(sender.publicKey),
		guard, wire.Uint(envelope.GasLimit, 8), fee,
		wire.Uint(uint64(records.KindOf(payload)), 2), wire.Sized(data)), nil
}

func (e Envelope) encodeGuard() ([]byte, error) {
	nonce := slices.Concat(wire.Uint(e.Nonce, 8), wire.Uint(e.ValidUntil, 8))
	request, guard := e.RequestID, byte(guardRandomID)
	switch {
	case request == nil && e.Version3:
		return append([]byte{guardNonce}, nonce...), nil
	case request == nil:
		return nonce, nil
	case e.ValidUntil != 0 || e.Nonce != 0 && e.Nonce != noNonce:
		return nil, badInput("a request id replaces Nonce and ValidUntil; leave them zero")
	case request.ExpiresMs < 0:
		return nil, badInput("the request id expires before 1970; set its expiry")
	case request.Keyed:
		guard = guardRequestKey
	}
	return slices.Concat([]byte{guard}, request.ID[:], wire.Uint(uint64(request.ExpiresMs), 8)), nil
}

// DecodeTransaction decodes the bytes of a transaction. It does not verify the signature.
// One with a request id has the placeholder Nonce 2^53 - 1.
func DecodeTransaction(raw []byte) (tx *DecodedTransaction, err error) {
	r := wire.Reader{Rest: raw}
	version := r.Uint(2)
	keyMax, signatureMax, form := 64, 256, uint64(formOwnKey)
	switch {
	case version == transactionVersion:
	case version != transactionVersion3:
		return nil, badInput("the transaction has neither version 1 nor 3; " +
			"read an Ethereum transaction with tx.get")
	case len(raw) > version3SizeMax:
		return nil, badInput("the transaction has more than %d bytes", version3SizeMax)
	default:
		keyMax, signatureMax, form = 4096, 8192, r.Uint(1)
	}
	if form > formAccount {
		return nil, badInput("the transaction has a reserved form")
	}
	tx = new(DecodedTransaction)
	tx.ChainID = r.Hash()
	if form == formAccount {
		r.Fill(tx.Sender[:])
	}
	scheme, key := Scheme(r.Uint(1)), r.Sized()
	if scheme == multisigScheme {
		keyMax, signatureMax = 1027, 4130
	}
	if len(key) > keyMax {
		return nil, badInput("the public key has more than %d bytes", keyMax)
	}
	tx.Signer = AddressOf(scheme, key)
	if form == formOwnKey {
		tx.Sender = tx.Signer
	} else if tx.Sender == tx.Signer {
		return nil, badInput("the transaction names its key's own account")
	}
	if tx.Version3 = version == transactionVersion3; tx.Version3 {
		if tx.RequestID, err = readRequestID(&r); err != nil {
			return nil, err
		}
	}
	tx.Nonce = noNonce
	if tx.RequestID == nil {
		tx.Nonce, tx.ValidUntil = r.Uint(8), r.Uint(8)
	}
	tx.GasLimit, tx.Fee = r.Uint(8), r.Amount()
	tx.Kind, tx.PayloadBytes = uint16(r.Uint(2)), r.Sized()
	tx.ID = wire.TaggedHash("VTC/tx/1", raw[:len(raw)-len(r.Rest)])
	if len(r.Sized()) > signatureMax {
		return nil, badInput("the signature has more than %d bytes", signatureMax)
	}
	if err := r.End(); err != nil {
		return nil, badInput("the transaction is malformed: %w", err)
	}
	if payload := records.NewPayload(tx.Kind); payload != nil && records.Decode(tx.PayloadBytes, payload) == nil {
		tx.Payload = payload
	}
	return tx, nil
}

func readRequestID(r *wire.Reader) (*RequestID, error) {
	guard := r.Uint(1)
	if guard == guardNonce {
		return nil, nil
	}
	if guard > guardRequestKey {
		return nil, badInput("the transaction has an unknown guard")
	}
	request := &RequestID{r.Hash(), guard == guardRequestKey, int64(r.Uint(8))}
	if request.ExpiresMs < 0 {
		return nil, badInput("the expiry is not below 2^63")
	}
	return request, nil
}
