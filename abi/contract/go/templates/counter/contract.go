// SPDX-License-Identifier: Apache-2.0

// Package counter is a VTChain contract.
package counter

import "vtchain/vt"

// ErrOverflow means that the count would leave the range of an int64.
var ErrOverflow = vt.NewError("Overflow")

// Counter is a number that anyone can add to.
//
//vt:contract
type Counter struct {
	count vt.Cell[int64]
}

// Add adds n and returns the new count.
func (c *Counter) Add(n int64) (int64, error) {
	old := c.count.Get()
	count := old + n
	// Go's integers wrap around. Only vt.Amount checks for that by itself.
	if (count > old) != (n > 0) {
		return 0, ErrOverflow.With("the sum is out of range")
	}
	c.count.Set(count)
	return count, nil
}

// Get returns the count.
//
//vt:view
func (c *Counter) Get() int64 {
	return c.count.Get()
}
