// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"vtchain/client/api"
	"vtchain/client/records"
)

// An InputError means that a value, some bytes or a key file is malformed, or that a
// password is wrong. Nothing was sent.
type InputError = records.InputError

func badInput(format string, args ...any) error {
	return &InputError{Err: fmt.Errorf(format, args...)}
}

// An UnavailableError means that no node answered in time. If a transaction was being
// sent, no node has it.
type UnavailableError struct {
	// Node is the URL of the last node that was asked, if any was.
	Node string
	// Reason is text, so that errors.As cannot mistake a passing failure for a final one.
	Reason string
}

func (e *UnavailableError) Error() string {
	if e.Node == "" {
		return e.Reason
	}
	return e.Node + ": " + e.Reason
}

// An AccessError means that the node refused the credentials or the request, that TLS
// does not trust it, that it serves another chain, or that its time is far ahead.
type AccessError struct{ Node, Reason string }

func (e *AccessError) Error() string { return e.Node + ": " + e.Reason }

// A noStatementsError is the AccessError of a node that is no coordinator.
type noStatementsError struct{ AccessError }

func (e *noStatementsError) Unwrap() error { return &e.AccessError }

// An RPCError is a JSON-RPC error that has no type of its own.
type RPCError struct {
	// Code is one of the constants such as [api.CodeNotFound].
	Code    int             `json:"code"`
	Message string          `json:"message"`
	Data    json.RawMessage `json:"data"`
}

func (e *RPCError) Error() string { return e.Message }

// A RejectedError means that the chain did not take the transaction, which has cost nothing.
type RejectedError struct {
	// Code is a receipt code, such as "no_funds".
	Code    string
	Message string
	Data    json.RawMessage
}

func (e *RejectedError) Error() string { return e.Message }

// An OutcomeUnknownError means that the transaction may still execute. Pass it to
// [Client.Wait], and do not send a new one.
type OutcomeUnknownError struct {
	Transaction SignedTransaction
	Cause       error
}

func (e *OutcomeUnknownError) Error() string {
	return fmt.Sprintf("transaction %v may still execute, so wait for it and do not sign it again: %v",
		e.Transaction.ID, e.Cause)
}

// Is matches the end of a context. The error does not unwrap to its cause, because a
// caller that found an [*UnavailableError] in it would pay again.
func (e *OutcomeUnknownError) Is(target error) bool {
	return (target == context.Canceled || target == context.DeadlineExceeded) &&
		errors.Is(e.Cause, target)
}

// An ExecutionError means that a transaction, a simulation or a view failed.
type ExecutionError struct {
	// Code is a receipt code, such as "asset_exists".
	Code    string
	Message string
	// Receipt is set if the transaction is final and has paid its fee.
	Receipt *api.Receipt
}

func (e *ExecutionError) Error() string { return e.Message }

// A ContractError is the failure of a contract. It unwraps to an [*ExecutionError].
type ContractError struct {
	ExecutionError
	// Reason is the name of the contract's error.
	Reason   string
	Location string
}

func (e *ContractError) Unwrap() error { return &e.ExecutionError }

// A ProofError means that a proof is false or malformed.
type ProofError struct{ Reason string }

func (e *ProofError) Error() string { return e.Reason }

// failureOf returns the error for a receipt code and its run, or nil for success.
func failureOf(code, text string, run *api.Run, receipt *api.Receipt) error {
	if run != nil && run.Error != nil {
		message := run.Error.Name + ": " + run.Error.Message
		// The error of an action has only its number, and the code's text has the cause.
		if run.Error.Name == "ActionFailed" && code != "run_reverted" {
			message += ": " + text
		}
		return &ContractError{ExecutionError{code, message, receipt}, run.Error.Name, run.Error.Location}
	}
	if code != "done" {
		return &ExecutionError{code, text, receipt}
	}
	return nil
}

// as returns the error of the type *E in err's tree, or nil.
func as[E any, P interface {
	*E
	error
}](err error) P {
	var target P
	errors.As(err, &target)
	return target
}
