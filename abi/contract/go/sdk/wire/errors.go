// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"errors"
	"runtime"
	"strings"
)

// GeneratedFile is the name of the generated code in the contract's package.
const GeneratedFile = "vtchain_generated.go"

// An Error has a name, which callers on the chain can test.
type Error struct {
	name, message string
	// stack is resolved to a line only if the error fails the call.
	stack []uintptr
}

// NamedError returns an error without a message or a place.
func NamedError(name string) *Error {
	return &Error{name: name}
}

// NewError returns an error that remembers which line of the contract caused it.
func NewError(name, message string) *Error {
	stack := make([]uintptr, 24)
	return &Error{name, message, stack[:runtime.Callers(2, stack)]}
}

// Name returns the name, such as "InsufficientFunds".
func (e *Error) Name() string { return e.name }

// Message returns the explanation, which may be empty.
func (e *Error) Message() string { return e.message }

func (e *Error) Error() string {
	if e.message == "" {
		return e.name
	}
	return e.name + ": " + e.message
}

// With returns an error of the same name, with a message and the caller's line.
func (e *Error) With(message string) error { return NewError(e.name, message) }

// Is makes errors.Is compare names.
func (e *Error) Is(target error) bool {
	other, ok := target.(*Error)
	return ok && other.name == e.name
}

// place returns the innermost line of the contract's own code, or else that of
// the running method.
func (e *Error) place() string {
	frames := runtime.CallersFrames(e.stack)
	for more := len(e.stack) > 0; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if file, ok := strings.CutPrefix(frame.File, Module+"/"); ok && file != GeneratedFile {
			return file + ":" + Digits(0, uint64(frame.Line))
		}
	}
	if running == nil {
		return ""
	}
	return running.Place
}

// Abort fails the call at the innermost line of the contract.
func Abort(name, message string) {
	abort(NewError(name, message))
}

// Check fails the call if there is an error.
func Check(err error) {
	if err != nil {
		abort(err)
	}
}

func abort(err error) {
	named, direct := err.(*Error)
	var message string
	if direct {
		message = named.message
	} else if message = err.Error(); !errors.As(err, &named) {
		named = NamedError("Error")
	}
	AbortAt(named.place(), named.name, message)
}

// AbortAt fails the call at a "file:line".
func AbortAt(place, name, message string) {
	Begin()
	WriteString(name)
	WriteString(message)
	WriteString(place)
	send(Fail)
}
