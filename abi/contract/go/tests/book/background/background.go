// SPDX-License-Identifier: Apache-2.0

// Package background stands for a library that starts goroutines.
package background

import (
	"runtime"
	"time"
)

// Run starts the work after a pause in seconds, and does not wait for it.
func Run(pause int64, work func()) {
	go func() {
		for range 5 {
			runtime.Gosched()
		}
		time.Sleep(time.Duration(pause) * time.Second)
		work()
	}()
}

// After starts the work when a timer fires.
func After(work func()) {
	go func() {
		<-time.After(time.Second)
		work()
	}()
}

// Jobs is served by a goroutine that starts while the contract is loaded.
var Jobs = make(chan func(), 1)

func init() {
	go func() {
		for job := range Jobs {
			job()
		}
	}()
}

// Soon would run the work after a second, which the build must warn about.
func Soon(work func()) { time.AfterFunc(time.Second, work) }
