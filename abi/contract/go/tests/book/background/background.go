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
