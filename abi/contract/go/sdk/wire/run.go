// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"runtime"
	"strings"
)

// A Method of the contract.
type Method struct {
	Name string
	// Place is the "file:line" of its declaration.
	Place string
	// Run reads the arguments, calls the method and returns its result.
	Run func() error
}

// Generated code sets these while the contract is loaded.
var (
	// Module is the path of the contract's Go module.
	Module  string
	Methods []Method
	// Events and Values hold a *Codec for each type that the contract emits,
	// or exchanges with other contracts.
	Events []any
	Values []interface{ writeAny(any) bool }
	// CallsBackRead is true if the contract has a reentrant method, and
	// CallsBackWrite if such a method is no view.
	CallsBackRead, CallsBackWrite bool
)

// Each of these is nil while it has nothing to do.
var (
	// Snapshot notes the contract's variables after loading.
	Snapshot func()
	// Flush stores or refuses what was changed in place, before another call can run.
	Flush func()
)

// OnFlush adds a step to Flush.
func OnFlush(step func()) {
	if earlier := Flush; earlier == nil {
		Flush = step
	} else {
		Flush = func() {
			earlier()
			step()
		}
	}
}

// Finish ends the call with a result.
func Finish[T any](codec *Codec[T], result T) {
	settle()
	Begin()
	codec.Write(result)
	send(Return)
}

func run() {
	Begin()
	Request(Input)
	// A deployment without Init has no input.
	if in[0] != '[' || in[1] == ']' {
		return
	}
	Open('[')
	name := ReadString()
	for i := range Methods {
		if method := &Methods[i]; method.Name == name {
			running, goroutines = method, runtime.NumGoroutine()
			defer reportPanic()
			Check(method.Run())
			settle()
			return
		}
	}
	Abort("UnknownMethod", name)
}

// The running method, and the number of goroutines when it began.
var (
	running    *Method
	goroutines int
)

// ownGoroutines is the number of goroutines in a call if no library has started one.
const ownGoroutines = 1

// settle completes the work of a method that has succeeded.
func settle() {
	if runtime.NumGoroutine() > ownGoroutines {
		runGoroutines()
	}
	if Flush != nil {
		Flush()
	}
}

// runGoroutines runs the goroutines that libraries have started, in this call or
// while the contract was loaded, until none can go on. No time passes in a call.
func runGoroutines() {
	var stacks []byte
	for runtime.NumGoroutine() > ownGoroutines {
		if runtime.Gosched(); runtime.NumGoroutine() <= ownGoroutines {
			return
		}
		if stacks == nil {
			stacks = make([]byte, 1<<16)
		}
		size := runtime.Stack(stacks, true)
		states := string(stacks[:size])
		if size < len(stacks) && strings.Contains(states, "[runnable") {
			continue
		}
		if runtime.NumGoroutine() > goroutines || size == len(stacks) || strings.Contains(states, "[sleep") {
			Abort("Unfinished", "goroutines outlast the method; wait for them")
		}
		return
	}
}

func reportPanic() {
	switch cause := recover().(type) {
	case nil:
	case *Error:
		Abort(cause.name, cause.message)
	case error:
		Abort("Panic", cause.Error())
	case string:
		Abort("Panic", cause)
	default:
		Abort("Panic", "the value of the panic is neither an error nor a string")
	}
}

var ballast []byte

//go:noinline
func touchStack(index int) byte {
	var frame [8192]byte
	frame[index] = 1
	return frame[0]
}

// Prepare does once, while the contract is loaded, what every call would
// otherwise pay for: it grows the stack, and fills the allocator's caches.
func Prepare() {
	if Snapshot != nil {
		Snapshot()
	}
	touchStack(len(Methods) % 2)
	var pointers []*byte
	for size := 1; size <= 32; size++ {
		ballast = make([]byte, 8*size)
		pointers = make([]*byte, size)
	}
	_ = pointers
}
