// SPDX-License-Identifier: Apache-2.0

package main

import (
	"encoding/binary"
	"slices"
)

// The data is compressed with LZ77. A token has, from its lowest bit on, the
// number of literal bytes that follow it, and the length and the distance of the
// match after them. A match does not overlap its copy, so both need only one
// memory.copy.
const (
	literalBits  = 4
	lengthBits   = 5
	distanceBits = 15
	tokenSize    = (literalBits + lengthBits + distanceBits) / 8

	maxLiterals = 1<<literalBits - 1
	maxLength   = 1<<lengthBits - 1
	maxDistance = 1<<distanceBits - 1
	// maxTries is how many earlier positions are compared with each.
	maxTries = 32
)

// A matcher chains the positions whose next four bytes have the same hash.
type matcher struct {
	data     []byte
	last     [1 << 16]int32
	previous []int32
}

// add makes a position known. Those that follow it must not be known yet.
func (m *matcher) add(at int) {
	if at+4 <= len(m.data) {
		hash := binary.LittleEndian.Uint32(m.data[at:]) * 2654435761 >> 16
		m.previous[at], m.last[hash] = m.last[hash], int32(at)
	}
}

func (m *matcher) longest(at int) (length, distance int) {
	data := m.data
	from := int(m.previous[at])
	for tries := 0; tries < maxTries && from > 0 && at-from <= maxDistance; tries++ {
		n, limit := 0, min(maxLength, at-from, len(data)-at)
		for n < limit && data[from+n] == data[at+n] {
			n++
		}
		if n > length {
			length, distance = n, at-from
		}
		from = int(m.previous[from])
	}
	return length, distance
}

// compress returns the tokens, and how far behind the start of the data they must
// lie if it is to be unpacked over them.
func compress(data []byte) (packed []byte, lead int) {
	m := &matcher{data: data, previous: make([]int32, len(data)+1)}
	for at := range data {
		m.add(at)
	}
	for start, at := 0, 0; start < len(data); {
		length, distance := m.longest(at)
		if length <= tokenSize && at-start < maxLiterals && at < len(data) {
			at++
			continue
		}
		token := at - start | length<<literalBits | distance<<(literalBits+lengthBits)
		packed = append(packed, binary.LittleEndian.AppendUint32(nil, uint32(token))[:tokenSize]...)
		packed = append(packed, data[start:at]...)
		at += length
		start, lead = at, max(lead, at-len(packed))
	}
	return packed, lead
}

// Instructions of WebAssembly. Arithmetic is on i32.
var (
	loop, end, repeatIf    = []byte{0x03, 0x40}, []byte{0x0b}, []byte{0x0d, 0}
	load, memoryCopy       = []byte{0x28, 0, 0}, []byte{0xfc, 0x0a, 0, 0}
	memoryFill, isLess     = []byte{0xfc, 0x0b, 0}, []byte{0x49}
	add, sub, and, shiftBy = []byte{0x6a}, []byte{0x6b}, []byte{0x71}, []byte{0x76}
)

func get(local byte) []byte { return []byte{0x20, local} }

func set(local byte) []byte { return []byte{0x21, local} }

// constant takes a number that is not negative, so its sign bit must be clear.
func constant(n int) []byte {
	code := binary.AppendUvarint([]byte{0x41}, uint64(n))
	if last := len(code) - 1; code[last]&0x40 != 0 {
		code = append(code[:last], code[last]|0x80, 0)
	}
	return code
}

// unpacker returns the body of a function that unpacks the tokens between two
// addresses to size bytes from the address 0 on, and clears what is left of them.
func unpacker(first, last, size int) []byte {
	const from, to, token, count, locals, i32 = 0, 1, 2, 3, 4, 0x7f
	field := func(shift, mask int) []byte {
		return slices.Concat(get(token), constant(shift), shiftBy, constant(mask), and)
	}
	advance := func(local byte, by []byte) []byte { return slices.Concat(get(local), by, add, set(local)) }
	return slices.Concat(
		[]byte{1, locals, i32},
		constant(first), set(from),
		loop,
		get(from), load, set(token), advance(from, constant(tokenSize)),

		field(0, maxLiterals), set(count),
		get(to), get(from), get(count), memoryCopy,
		advance(from, get(count)), advance(to, get(count)),

		field(literalBits, maxLength), set(count),
		get(to), get(to), field(literalBits+lengthBits, maxDistance), sub, get(count), memoryCopy,
		advance(to, get(count)),

		get(from), constant(last), isLess, repeatIf,
		end,
		constant(size), constant(0), constant(last-size), memoryFill,
		end)
}
