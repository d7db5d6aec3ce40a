// SPDX-License-Identifier: Apache-2.0

package vt

import (
	"slices"
	"strings"

	"vtchain/wire"
)

// A table is the state of one Cell or Map during a call. Set and Delete go to the
// node at once. If the contract can reach a value through a pointer or a slice,
// the table also holds that value, so that one key gives one object and changes
// to it can be stored later.
//
// The methods that take no key use the one in the request that is being written.
type table[V any] struct {
	// isHolding is false as long as the contract has got only plain copies.
	isHolding bool
	// writes counts the changes, after which a scan must read again.
	writes int
	name   string
	codec  *wire.Codec[V]
	// rows is sorted by key. For a few rows, that costs less gas than a map.
	rows []*row[V]
	// used lists every use of a row since the first query of an index.
	used                  []*row[V]
	isQueried, hasEntries bool
	// moved tests the arrays that a call back has outgrown, whose changes would be lost.
	moved []func() bool
}

// A row is a value that the contract may change in place.
type row[V any] struct {
	value V
	// key is the start of a request, and stored is the value that the node has.
	// isExact is true if the codec has spelled it, and false if the node has.
	key, stored        string
	isExact, isDeleted bool
}

// holders are the tables that have rows.
var holders []interface {
	reload(isAfterCall bool) bool
	survey()
	refresh(isAfterCall bool)
}

func newTable[V any](name string, codec *wire.Codec[V]) *table[V] {
	return &table[V]{isHolding: codec.Update != nil, name: name, codec: codec}
}

func (t *table[V]) begin() {
	if t == nil {
		wire.Abort("TypeError", "a Cell or a Map must be a field of the contract")
	}
	wire.Begin()
	wire.WriteQuoted(t.name)
}

func (t *table[V]) find(key string) (position int, isHeld bool) {
	return slices.BinarySearchFunc(t.rows, key, func(r *row[V], key string) int { return strings.Compare(r.key, key) })
}

// hold returns the row of a key, and adds one if there is none.
func (t *table[V]) hold(key string) *row[V] {
	i, isHeld := t.find(key)
	if !isHeld {
		if t.rows == nil {
			holders = append(holders, t)
			wire.OnFlush(t.saveAll)
		}
		t.rows = slices.Insert(t.rows, i, &row[V]{key: key})
	}
	if t.isQueried {
		t.used = append(t.used, t.rows[i])
	}
	return t.rows[i]
}

func (t *table[V]) drop(key string) {
	if i, isHeld := t.find(key); isHeld {
		t.rows[i].isDeleted = true
		t.rows = slices.Delete(t.rows, i, i+1)
	}
}

// read consumes a value of the answer, and returns the row of its key.
func (t *table[V]) read(key string) *row[V] {
	r := t.hold(key)
	if r.stored == "" {
		r.value, r.stored = wire.ReadWithText(t.codec)
	} else {
		wire.Skip()
	}
	return r
}

// entry returns the address of the held value, or nil if none is stored.
func (t *table[V]) entry() *V {
	key := string(wire.Written())
	if _, isHeld := t.find(key); isHeld {
		return &t.hold(key).value
	}
	if wire.Request(wire.Get); wire.ReadNull() {
		return nil
	}
	return &t.read(key).value
}

func (t *table[V]) lookup() (value V, ok bool) {
	if !t.isHolding {
		if wire.Request(wire.Get); !wire.ReadNull() {
			return t.codec.Read(), true
		}
	} else if held := t.entry(); held != nil {
		return *held, true
	}
	return value, false
}

func (t *table[V]) set(value V) error {
	if t.isHolding {
		return t.setAndHold(string(wire.Written()), value)
	}
	t.writes++
	t.codec.Write(value)
	return wire.TryRequest(wire.Put)
}

func (t *table[V]) setAndHold(key string, value V) error {
	text := string(wire.Encode(t.codec, value))
	err := t.put(key, text)
	if err != nil && isDuplicate(err) {
		// A change that is not stored yet may have released the unique fields.
		blocked := t.saveOrErase(t.rows, key)
		err = t.put(key, text)
		t.restore(blocked)
	}
	if err == nil {
		r := t.hold(key)
		r.value, r.stored, r.isExact = value, text, true
	}
	return err
}

func isDuplicate(err error) bool { return err.(*Error).Name() == "Duplicate" }

func (t *table[V]) put(key, text string) error {
	if text == "null" {
		wire.Abort("TypeError", "nil cannot be stored in "+t.name+"; use Delete")
	}
	t.writes++
	wire.Begin()
	wire.WriteRaw(key)
	wire.WriteRaw(text)
	return wire.TryRequest(wire.Put)
}

// erase deletes the node's value.
func erase() {
	wire.WriteRaw("null,")
	wire.Request(wire.Put)
}

func (t *table[V]) remove() {
	if t.writes++; t.isHolding {
		t.drop(string(wire.Written()))
	}
	erase()
}

// change returns the text of a row that differs from the node's, or "".
func (t *table[V]) change(r *row[V]) string {
	if r.isDeleted {
		return ""
	}
	encoded := wire.Encode(t.codec, r.value)
	if string(encoded) == r.stored {
		return ""
	}
	text := string(encoded)
	if !r.isExact && string(wire.Encode(t.codec, wire.Decode(t.codec, r.stored))) == text {
		r.stored, r.isExact = text, true
		return ""
	}
	return text
}

// save stores those of the rows that have changed.
func (t *table[V]) save(rows []*row[V]) { t.restore(t.saveOrErase(rows, "")) }

// saveOrErase skips one key, and returns the rows that a unique index has refused.
func (t *table[V]) saveOrErase(rows []*row[V], except string) (blocked []*row[V]) {
	for _, r := range rows {
		text := t.change(r)
		if text == "" || r.key == except {
			continue
		}
		r.stored, r.isExact = text, true
		if err := t.put(r.key, text); err != nil && isDuplicate(err) {
			// Rows may have exchanged their unique fields, so this one makes way.
			wire.Begin()
			wire.WriteRaw(r.key)
			erase()
			blocked = append(blocked, r)
		} else {
			t.check(err)
		}
	}
	return blocked
}

func (t *table[V]) restore(blocked []*row[V]) {
	for _, r := range blocked {
		t.check(t.put(r.key, r.stored))
	}
}

func (t *table[V]) check(err error) {
	if refusal, ok := err.(*Error); ok {
		wire.Abort(refusal.Name(), "a value of "+t.name+" was changed in place and cannot be stored: "+
			refusal.Message()+"; if the change is not meant to last, make it in a deep copy")
	}
}

func (t *table[V]) saveAll() {
	for _, isUnchanged := range t.moved {
		if !isUnchanged() {
			t.refuseStale()
		}
	}
	t.save(t.rows)
}

func (t *table[V]) refuseStale() {
	wire.Abort("StaleRow", "a call back has deleted, moved or changed an object in "+t.name+
		" that this call has used; read the row only after the call, or store a list's items under their own keys")
}

// reload reads what is stored, and reports whether that may be new.
func (t *table[V]) reload(isAfterCall bool) (isNew bool) {
	for _, r := range t.rows {
		if !isAfterCall && !r.isExact {
			continue
		}
		wire.Begin()
		wire.WriteRaw(r.key)
		if wire.Request(wire.Get); wire.ReadNull() {
			t.refuseStale()
		} else if _, text := wire.ReadWithText(t.codec); text != r.stored {
			r.stored, r.isExact, isNew = text, false, true
		}
	}
	return isNew
}

func (t *table[V]) survey() {
	for _, r := range t.rows {
		wire.Survey(t.codec, &r.value)
	}
}

// refresh updates the rows that differ from the node's.
func (t *table[V]) refresh(isAfterCall bool) {
	for _, r := range t.rows {
		if t.change(r) != "" {
			isCertain, moved := wire.Refresh(t.codec, &r.value, wire.Decode(t.codec, r.stored))
			if isAfterCall && !isCertain {
				t.refuseStale()
			}
			r.isExact, t.moved = false, append(t.moved, moved...)
		}
	}
}

// reloadRows gives the held rows the stored values. Before a call, that is just the
// node's spelling of what was written, which would otherwise look like the work of a
// call back.
func reloadRows(isAfterCall bool) {
	answer, isStale := wire.Suspend(), false
	for _, t := range holders {
		isStale = t.reload(isAfterCall) || isStale
	}
	if isStale {
		wire.FindShared(func() {
			for _, t := range holders {
				t.survey()
			}
		})
		for _, t := range holders {
			t.refresh(isAfterCall)
		}
	}
	wire.Resume(answer)
}
