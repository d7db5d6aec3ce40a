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
	// detached has the tests that Refresh returns.
	detached []func() bool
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
// another row. That row then needs a Refresh too. It returns a test for each part
// that no longer belongs to the row, which reports whether the part is unchanged.
func Refresh[T any](c *Codec[T], row *T, value T) []func() bool {
	detached = nil
	if c.memory != nil && isLargestRoot(c.memory(*row)) {
		c.Update(row, value)
	} else {
		Assign(c, row, value)
	}
	return detached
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

// KeepItems makes the Update of a list keep its items. Its code is large, so only a
// contract that a call back can change contains it.
func KeepItems[S ~[]T, T any](list *Codec[S], item *Codec[T]) {
	list.Update = func(old *S, items S) { *old = updateList(item, *old, items) }
}

// updateList returns a list that equals items, and has those objects of the old one
// that are certainly the same items. It detaches the others.
func updateList[T any](c *Codec[T], old, items []T) []T {
	if isSurveying {
		for i := range old {
			Assign(c, &old[i], old[i])
		}
		return old
	}
	before, after := encodeEach(c, old), encodeEach(c, items)
	if staysInPlace(before, after, c.Update == nil) {
		for i := range old {
			if before[i] != after[i] {
				Assign(c, &old[i], items[i])
			}
		}
		return old
	}
	first := unsafe.SliceData(old)
	detached = append(detached, Unchanged(unsafe.Pointer(first), spanOf(first, len(old)).size()))
	for i, position := range newPositions(before, after) {
		if position >= 0 {
			items[position] = old[i]
		} else if c.Update != nil && (c.memory == nil || mayWrite(c.memory(old[i]))) {
			// An object that is shared lives on in another row.
			detached = append(detached, func() bool { return string(Encode(c, old[i])) == before[i] })
		}
	}
	return items
}

func encodeEach[T any](c *Codec[T], items []T) []string {
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = string(Encode(c, item))
	}
	return texts
}

// staysInPlace reports whether the list has its length and at most one changed item.
// Plain numbers and strings have no identity but their position, so any may change.
func staysInPlace(before, after []string, isPlain bool) bool {
	if len(before) != len(after) {
		return false
	}
	changes := 0
	for i, text := range before {
		if text != after[i] && (!isPlain || text[0] == '{') {
			changes++
		}
	}
	return changes <= 1
}

// newPositions finds each item by its text, and gives -1 if that is not certain.
// Equal items can be told apart only if all of them have kept their positions.
func newPositions(before, after []string) []int {
	was, is := positionsOf(before), positionsOf(after)
	positions := slices.Repeat([]int{-1}, len(before))
	for text, old := range was {
		if now := is[text]; len(old) == 1 && len(now) == 1 || slices.Equal(old, now) {
			for i := range old {
				positions[old[i]] = now[i]
			}
		}
	}
	return positions
}

func positionsOf(texts []string) map[string][]int {
	positions := map[string][]int{}
	for i, text := range texts {
		positions[text] = append(positions[text], i)
	}
	return positions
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
