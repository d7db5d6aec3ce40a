// SPDX-License-Identifier: Apache-2.0

// Package api has a function for each method of the node's JSON-RPC API, and the types
// of the parameters and results. They are generated from the node's schemas.
//
// An optional value is a pointer unless its zero value can stand for its absence.
// A string that is an amount has whole units, such as "12.5".
package api

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strconv"
)

// A Caller sends a request, and decodes its result into the pointer result.
type Caller interface {
	Call(ctx context.Context, method string, params, result any) error
}

// Methods has a function for each method: "tx.get" is TxGet. The Caller adds the chain.
type Methods struct{ Caller Caller }

func call[R any](ctx context.Context, m Methods, method string, params any) (R, error) {
	var result R
	err := m.Caller.Call(ctx, method, params, &result)
	return result, err
}

// Uint64 returns a pointer to value, for an optional parameter.
func Uint64(value uint64) *uint64 { return &value }

// A Number is an unsigned integer, which JSON carries as a string above 2^53.
type Number uint64

// MarshalJSON implements [json.Marshaler].
func (n Number) MarshalJSON() ([]byte, error) {
	if n > 1<<53 {
		return fmt.Appendf(nil, `"%d"`, n), nil
	}
	return fmt.Appendf(nil, "%d", n), nil
}

// UnmarshalJSON implements [json.Unmarshaler].
func (n *Number) UnmarshalJSON(data []byte) error {
	value, err := strconv.ParseUint(string(bytes.Trim(data, `"`)), 10, 64)
	*n = Number(value)
	return err
}

// Hex is bytes, which JSON carries in hexadecimal.
type Hex []byte

// MarshalText implements [encoding.TextMarshaler].
func (h Hex) MarshalText() ([]byte, error) { return hex.AppendEncode([]byte{}, h), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (h *Hex) UnmarshalText(text []byte) (err error) {
	*h, err = hex.AppendDecode(Hex{}, text)
	return err
}

// unmarshalPage also accepts the bare list that a method returns without paging parameters.
func unmarshalPage(data []byte, page, items any) error {
	if bytes.HasPrefix(data, []byte("[")) {
		return json.Unmarshal(data, items)
	}
	return json.Unmarshal(data, page)
}

// UnmarshalJSON implements [json.Unmarshaler].
func (t *Transaction) UnmarshalJSON(data []byte) error {
	var head struct {
		envelope
		Kind any `json:"kind"`
	}
	if err := json.Unmarshal(data, &head); err != nil {
		return err
	}
	*t = Transaction{envelope: head.envelope, Kind: fmt.Sprint(head.Kind)}
	if _, isNumber := head.Kind.(float64); isNumber {
		t.Details = new(UnknownTransaction)
	} else if t.Details = newDetails(t.Kind); t.Details == nil {
		t.Details = new(json.RawMessage)
	}
	return json.Unmarshal(data, t.Details)
}

// MarshalJSON implements [json.Marshaler].
func (t Transaction) MarshalJSON() ([]byte, error) { return json.Marshal(t.Details) }

// A Transaction has the fields that all kinds share: ID, Sender, Nonce, Fee and the
// others of the envelope.
type Transaction struct {
	envelope
	// Kind is a name such as "transfer", or a number if the node does not know the kind.
	Kind string
	// Details has all fields. It is a pointer to the kind's type, such as
	// [*TransferTransaction], or a [*json.RawMessage] if the kind is newer than this SDK.
	Details any
}
