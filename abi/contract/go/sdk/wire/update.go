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

func (s span) overlaps(other span) bool { return max(s.start, other.start) < min(s.end, other.end) }

var (
	// While isSurveying is set, Assign adds the memory that it passes to parts.
	isSurveying bool
	// parts has all memory of the rows, and shared has what occurs twice in it.
	parts, shared []span
	// Storage keeps no identities, so Assign sets isUncertain for an object whose
	// place is not certain, and for shared memory, whose change reaches another row.
	isUncertain bool
	// moved has a test for each array that has grown, of whether it is unchanged.
	moved []func() bool
)

// FindShared runs a function that calls Survey for each row, and so learns which
// memory Refresh must not write to.
func FindShared(survey func()) {
	parts, shared = parts[:0], shared[:0]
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
	parts = append(parts, spanOf(row, 1))
	Assign(c, row, *row)
}

// Refresh is like Assign, and reports whether all of the row's objects have certain
// places. It returns a test for each array that the row has outgrown, which reports
// whether that is unchanged.
func Refresh[T any](c *Codec[T], row *T, value T) (isCertain bool, tests []func() bool) {
	isUncertain, moved = !mayWrite(spanOf(row, 1)), nil
	Assign(c, row, value)
	return !isUncertain, moved
}

// Assign makes *old equal to the value, so that pointers into it stay valid.
func Assign[T any](c *Codec[T], old *T, value T) {
	if c.Update == nil {
		*old = value
	} else if c.memory == nil || mayWrite(c.memory(*old)) {
		c.Update(old, value)
	} else if !isEqual(c, *old, value) {
		isUncertain = true
		c.Update(old, value)
	}
}

func isEqual[T any](c *Codec[T], a, b T) bool {
	text := string(Encode(c, a))
	return text == string(Encode(c, b))
}

// hasParts reports whether the value is a record or a list.
func hasParts[T any](c *Codec[T], value T) bool {
	first := Encode(c, value)[0]
	return first == '{' || first == '['
}

// KeepItems makes the Update of a list keep its items. Its code is large, so only a
// contract that a call back can change contains it.
func KeepItems[S ~[]T, T any](list *Codec[S], item *Codec[T]) {
	list.Update = func(old *S, items S) { *old = updateList(item, *old, items) }
}

// updateList returns a list that equals items, with the objects of the old one in
// their places. Plain values may change in any way, unless that leaves their array
// behind. Otherwise the old items must be the start of the new ones.
func updateList[T any](c *Codec[T], old, items []T) []T {
	if len(items) < len(old) {
		isUncertain = true
		return items
	}
	for i := range old {
		if isSurveying || !isEqual(c, old[i], items[i]) {
			isUncertain = isUncertain || len(items) > len(old) || c.Update != nil || hasParts(c, old[i])
			Assign(c, &old[i], items[i])
		}
	}
	if len(items) == len(old) {
		return old
	}
	copy(items, old)
	first := unsafe.SliceData(old)
	moved = append(moved, Unchanged(unsafe.Pointer(first), uintptr(len(old))*unsafe.Sizeof(*first)))
	return items
}

// Unchanged returns a test of whether the memory still has its present contents.
func Unchanged(address unsafe.Pointer, size uintptr) func() bool {
	memory := unsafe.Slice((*byte)(address), size)
	contents := string(memory)
	return func() bool { return string(memory) == contents }
}

func mayWrite(memory span) bool {
	if isSurveying {
		parts = append(parts, memory)
	}
	return !slices.ContainsFunc(shared, memory.overlaps)
}
