// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"strings"

	"vtchain/client/api"
	"vtchain/client/records"
)

// A Contract is a deployed contract with an interface. It is safe for concurrent use.
//
// Results and events have these types. Arguments may also be any integer type, any slice,
// any map with string keys, or an [encoding.TextMarshaler].
//
//	bool, int32, int       bool, int32, int64
//	amount, bigint         *big.Int
//	decimal                Decimal
//	string, asset, enum    string
//	bytes, address         []byte, Address
//	list, record, nothing  []any, map[string]any, nil
type Contract struct {
	Client    *Client
	Address   Address
	Interface Interface
}

// An Invocation is a call of a method.
type Invocation struct {
	Method string
	Args   []any
	// Amount and Asset are sent with the call, as in a [Payment].
	Amount, Asset string
}

// A ContractEvent is an event that a contract emitted.
type ContractEvent struct {
	Name   string         `json:"name"`
	Fields map[string]any `json:"fields"`
}

// A CallResult is a call that is final and has succeeded.
type CallResult struct {
	Outcome
	Result any
	Events []ContractEvent
}

// ContractEvents are the events that a contract emitted in one transaction.
type ContractEvents struct {
	// Event is the transaction's event. Its ID resumes a subscription.
	Event
	Emitted []ContractEvent
}

// Contract fetches the interface of a contract from the chain.
func (c *Client) Contract(ctx context.Context, address Address) (*Contract, error) {
	found, err := c.RPC.ContractGet(ctx, api.ContractGetParams{Address: address, Count: api.Uint64(1)})
	if err != nil {
		return nil, err
	}
	if found.Status == "retired" {
		return nil, badInput("the contract %v is retired, so it has no interface; to learn the outcome of "+
			"an earlier call, look its request id up with the method ledger.request", address)
	}
	contract := &Contract{Client: c, Address: address}
	if json.Unmarshal(found.Interface, &contract.Interface) != nil || contract.Interface.Name == "" {
		return nil, badInput("the contract %v has no interface", address)
	}
	return contract, nil
}

// View runs a view on a node, without a transaction.
func (c *Contract) View(ctx context.Context, method string, args ...any) (any, error) {
	return c.ViewAs(ctx, Address{}, method, args...)
}

// ViewAs is like [Contract.View] for a view that depends on its caller.
func (c *Contract) ViewAs(ctx context.Context, caller Address, method string, args ...any) (any, error) {
	input, err := c.input(method, args)
	if err != nil {
		return nil, err
	}
	run, err := c.Client.RPC.ContractAsk(ctx, api.ContractAskParams{
		Address: c.Address, Input: api.Hex(input), Caller: &caller,
	})
	if err != nil {
		return nil, err
	}
	codes := map[api.Number]string{0: "done", 1: "run_reverted", 2: "run_no_gas"}
	if err := failureOf(cmp.Or(codes[run.Outcome], "run_failed"), run.Text, &run, nil); err != nil {
		return nil, err
	}
	return c.result(method, &run)
}

// Action returns the action of [Contract.Call], for [Client.SendAll].
func (c *Contract) Action(ctx context.Context, call Invocation) (*records.TxInvoke, error) {
	input, err := c.canonicalInput(ctx, call.Method, call.Args)
	if err != nil {
		return nil, err
	}
	units, asset, err := c.Client.Units(ctx, cmp.Or(call.Amount, "0"), call.Asset)
	if err != nil {
		return nil, err
	}
	address := c.Address
	return &records.TxInvoke{
		Act: records.TxInvokeActCall, Contract: &address, Asset: asset, Amount: units, Input: input,
	}, nil
}

// Call runs a method in a transaction, and waits until it is final. If the call succeeds
// but its output does not fit the interface, Call returns both the result and an error.
func (c *Contract) Call(ctx context.Context, signer Signer, call Invocation, options ...SendOption) (*CallResult, error) {
	action, err := c.Action(ctx, call)
	if err != nil {
		return nil, err
	}
	outcome, err := c.Client.Send(ctx, signer, action, options...)
	if err != nil {
		return nil, err
	}
	result, resultErr := c.result(call.Method, outcome.Run)
	events, eventsErr := c.EventsOf(outcome.Run)
	if err = errors.Join(resultErr, eventsErr); err != nil {
		err = fmt.Errorf("transaction %v has succeeded, so do not send it again, but %w", outcome.ID, err)
	}
	return &CallResult{*outcome, result, events}, err
}

// Events yields this contract's events by transaction or timer, like [Client.Events]. The loop
// may continue after an error that comes with an event's ID.
func (c *Contract) Events(ctx context.Context, position Position) iter.Seq2[ContractEvents, error] {
	subscription := Subscription{Types: []EventType{EventTransaction, EventTimer}, Position: position}
	return func(yield func(ContractEvents, error) bool) {
		for event, err := range c.Client.Events(ctx, subscription) {
			var emitted []ContractEvent
			if err == nil {
				emitted, err = c.EventsOf(event.Run)
			}
			if (err != nil || emitted != nil) && !yield(ContractEvents{event, emitted}, err) {
				return
			}
		}
	}
}

// EventsOf decodes the events that this contract emitted in a run, which may be nil.
func (c *Contract) EventsOf(run *api.Run) ([]ContractEvent, error) {
	if run == nil {
		return nil, nil
	}
	var events []ContractEvent
	for _, raw := range run.Events {
		if raw.Contract != c.Address {
			continue
		}
		var event ContractEvent
		var fields json.RawMessage
		err := json.Unmarshal(raw.Data, &[]any{&event.Name, &fields})
		if err == nil {
			declared, _ := find(c.Interface.Events, event.Name)
			event.Fields, err = c.Interface.decodeFields(declared.Fields, fields, 0)
		}
		if err != nil {
			return nil, fmt.Errorf("the event %q does not fit the interface: %v", event.Name, err)
		}
		events = append(events, event)
	}
	return events, nil
}

func (c *Contract) input(method string, args []any) (string, error) {
	if _, ok := find(c.Interface.Methods, method); ok {
		return encodeInput(method, args)
	}
	var names []string
	for _, declared := range c.Interface.Methods {
		names = append(names, declared.Name)
	}
	return "", badInput("%s has no method %q; it has %s", c.Interface.Name, method, strings.Join(names, ", "))
}

func (c *Contract) result(method string, run *api.Run) (any, error) {
	if run == nil {
		return nil, errNoRun
	}
	declared, _ := find(c.Interface.Methods, method)
	if declared.Returns == "" {
		return nil, nil
	}
	value, err := c.Interface.decode(declared.Returns, json.RawMessage(run.Output), 0)
	if err != nil {
		return nil, fmt.Errorf("the result of %s does not fit the interface: %v", method, err)
	}
	return value, nil
}

var errNoRun = errors.New("the node did not report the contract's output")
