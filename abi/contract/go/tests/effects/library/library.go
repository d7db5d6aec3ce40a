// SPDX-License-Identifier: Apache-2.0

// Package library sets a timer, which the build must warn about.
package library

import "time"

// Later would run the work after a second.
func Later(work func()) { time.AfterFunc(time.Second, work) }
