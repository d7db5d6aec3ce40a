// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"cmp"
	"slices"
	"unsafe"
)

// A span is a range of addresses. Slices and pointers to fields can overlap
// without being equal.
type span struct{ start, end uintptr }

func spanOf[T any](first *T, count int) span {
	if first == nil {
		return span{}
	}
	start := uintptr(unsafe.Pointer(first))
	return span{start, start + uintptr(count)*unsafe.Sizeof(*first)}
}

func (s span) size() uintptr { return s.end - s.start }

func (s span) overlaps(other span) bool { return max(s.start, other.start) < min(s.end, other.end) }

var (
	// While isSurveying is set, Assign adds the memory that it passes to parts.
	isSurveying bool
	// The roots are the rows and what they point to directly. The parts also have
	// all other memory of the rows, and shared has what occurs twice among them.
	roots, parts, shared []span
)

// FindShared runs a function that calls Survey for each row, and so learns which
// memory Refresh must not write to.
func FindShared(survey func()) {
	roots, parts, shared = roots[:0], parts[:0], shared[:0]
	isSurveying = true
	survey()
	isSurveying = false
	slices.SortFunc(parts, func(a, b span) int { return cmp.Compare(a.start, b.start) })
	var end uintptr
	for _, part := range parts {
		if part.start < min(end, part.end) {
			shared = append(shared, span{part.start, min(end, part.end)})
		}
		end = max(end, part.end)
	}
}

// Survey notes the memory of a row. Assigning the row to itself passes all of it.
func Survey[T any](c *Codec[T], row *T) {
	roots, parts = append(roots, spanOf(row, 1)), append(parts, spanOf(row, 1))
	if c.memory != nil {
		roots = append(roots, c.memory(*row))
	}
	Assign(c, row, *row)
}

// Refresh is like Assign, but a row keeps its own object even if that is a part of
// another row. That row then needs a Refresh too.
func Refresh[T any](c *Codec[T], row *T, value T) {
	if c.memory != nil && isLargestRoot(c.memory(*row)) {
		c.Update(row, value)
	} else {
		Assign(c, row, value)
	}
}

// isLargestRoot lets at most one of the rows that overlap write to their memory.
func isLargestRoot(own span) bool {
	count := 0
	for _, root := range roots {
		if root.overlaps(own) && root.size() >= own.size() {
			count++
		}
	}
	return count <= 1
}

// Assign makes *old equal to the value, so that pointers into it stay valid. It
// replaces shared memory that differs, because writing would change another row.
func Assign[T any](c *Codec[T], old *T, value T) {
	if c.Update == nil {
		*old = value
	} else if c.memory == nil || mayWrite(c.memory(*old)) {
		c.Update(old, value)
	} else if text := string(Encode(c, *old)); text != string(Encode(c, value)) {
		*old = value
	}
}

func mayWrite(memory span) bool {
	if isSurveying {
		parts = append(parts, memory)
	}
	return !slices.ContainsFunc(shared, memory.overlaps)
}
