// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bytes"
	"encoding/binary"
	"regexp"
	"slices"
)

// The ids of the sections that are read or changed.
const (
	customSection   = 0
	typeSection     = 1
	importSection   = 2
	functionSection = 3
	startSection    = 8
	codeSection     = 10
	dataSection     = 11
)

const header = "\x00asm\x01\x00\x00\x00"

// A module is the output of Go's linker, by section. Of the custom sections, it
// has only that of the names.
type module [dataSection + 1]reader

// A reader is the bytes that have yet to be read.
type reader []byte

// number reads LEB128. That includes signed numbers that are not negative.
func (r *reader) number() int {
	value, size := binary.Uvarint(*r)
	*r = (*r)[size:]
	return int(value)
}

// block reads a length and as many bytes.
func (r *reader) block() reader {
	size := r.number()
	block := (*r)[:size:size]
	*r = (*r)[size:]
	return block
}

func number(n int) []byte { return binary.AppendUvarint(nil, uint64(n)) }

func block(content []byte) []byte { return append(number(len(content)), content...) }

func parse(r reader) (m module) {
	for r = r[len(header):]; len(r) > 0; {
		id, content := r.number(), r.block()
		if id != customSection || string(content.block()) == "name" {
			m[id] = content
		}
	}
	return m
}

// encode returns the module without its names.
func (m module) encode() []byte {
	out := []byte(header)
	for id, content := range m {
		if id != customSection && content != nil {
			out = slices.Concat(out, number(id), block(content))
		}
	}
	return out
}

// add appends an item to a section, and returns its position there.
func (m *module) add(id int, item []byte) int {
	count := m[id].number()
	m[id] = slices.Concat(number(count+1), m[id], item)
	return count
}

// memory returns what the data segments write, from the address 0 on.
func (m module) memory() (memory []byte) {
	r := &m[dataSection]
	for range r.number() {
		// The index of the memory, and `i32.const address; end`.
		_, _, address, _ := r.number(), r.number(), r.number(), r.number()
		content := r.block()
		memory = append(memory, make([]byte, max(0, address+len(content)-len(memory)))...)
		copy(memory[address:], content)
	}
	return memory
}

// compressData replaces the data with a compressed segment, and a start function
// that unpacks it. The chain runs that once, when it loads the code. The segment
// ends a little after the data, where Go leaves a megabyte of zeros.
func (m *module) compressData() {
	memory := m.memory()
	packed, lead := compress(memory)
	m[dataSection] = slices.Concat(number(1), number(0), constant(lead), end, block(packed))

	const function = 0x60
	withoutValues := m.add(typeSection, []byte{function, 0, 0})
	m.add(functionSection, number(withoutValues))
	index := m.add(codeSection, block(unpacker(lead, lead+len(packed), len(memory))))
	// Go imports nothing but functions.
	imports := m[importSection]
	m[startSection] = number(imports.number() + index)
}

// functions yields the name and the body of each function.
func (m module) functions(yield func(string, []byte) bool) {
	// The only subsection has the names of the functions, in their order.
	m[customSection].number()
	names, code := m[customSection].block(), m[codeSection]
	for range min(names.number(), code.number()) {
		if names.number(); !yield(string(names.block()), code.block()) {
			return
		}
	}
}

// fileCall matches functions of WASI that a contract has no use for. The chain
// refuses to import most of them.
var fileCall = regexp.MustCompile(`^(path_|sock_|fd_pwrite|fd_filestat_set_|fd_fdstat_set_rights)`)

// removeFileCalls makes those calls fail with EBADF. The linker keeps them for any
// package that finds methods by name, as text/template does. Each import becomes
// a duplicate of sched_yield, so that no function changes its index.
func (m *module) removeFileCalls() {
	const call, globalGet, badFile = 0x10, 0x23, 8
	r := m[importSection]
	imports := make([][]byte, r.number())
	removed := map[string]int{}
	var harmless []byte
	for i := range imports {
		start := r
		_, name, _, _ := r.block(), string(r.block()), r.number(), r.number()
		if imports[i] = start[:len(start)-len(r)]; name == "sched_yield" {
			harmless = imports[i]
		} else if fileCall.MatchString(name) {
			removed["syscall."+name] = i
		}
	}
	for name, body := range m.functions {
		// Only this wrapper calls the import. Its return discards the arguments.
		if i, ok := removed[name]; ok {
			if at := bytes.LastIndex(body, []byte{call, byte(i), globalGet}); at >= 0 {
				copy(body[at:], constant(badFile))
				imports[i] = harmless
			}
		}
	}
	m[importSection] = append(number(len(imports)), slices.Concat(imports...)...)
}
