// SPDX-License-Identifier: Apache-2.0

// Package wire connects package vt and generated code to the node. Contracts do
// not use it, and it may change in any release.
//
// There is one request being written and one answer being read. Only text
// marshalers run in between, so both are global.
package wire

import "unsafe"

// An Operation is a request to the node.
type Operation int32

// The operations, in the order of their numbers.
const (
	Input Operation = iota
	Return
	Fail
	Get
	Put
	Scan
	Caller
	Context
	Balance
	Transfer
	Call
	Emit
	Schedule
	Cancel
	Hash
	Verify
	Roles
	Log
	Assets
	Range
)

// Answers are cut from this block, because an allocation costs much more gas.
// Its parts are never reused, so strings may point into them.
var spare = make([]byte, blockSize)

const blockSize = 8192

// Begin starts a request.
func Begin() {
	out = out[:1]
}

// Written returns the request so far. The next one overwrites it.
func Written() []byte { return out[1:] }

func send(operation Operation) int {
	Close(']')
	return int(hostRequest(int32(operation), &out[0], int32(len(out)-1)))
}

// TryRequest sends the request and starts to read its answer.
func TryRequest(operation Operation) error {
	length := send(operation)
	if length >= 0 && (operation == Put || operation == Emit) {
		return nil
	}
	size := max(length, -length)
	if size >= len(spare) {
		spare = make([]byte, size+blockSize)
	}
	hostAnswer(&spare[0])
	// The zero byte after the answer ends every loop over it.
	in, at = unsafe.String(&spare[0], size+1), 0
	spare = spare[size+1:]
	if length >= 0 {
		return nil
	}
	Open('[')
	return NewError(ReadString(), ReadString())
}

// Request is like TryRequest, but an error fails the call.
func Request(operation Operation) { Check(TryRequest(operation)) }
