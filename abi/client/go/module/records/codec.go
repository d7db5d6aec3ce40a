// SPDX-License-Identifier: Apache-2.0

package records

import (
	"bytes"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strings"

	"vtchain/client/internal/wire"
)

// A field is the layout that a schema declares.
type field struct {
	name string
	// width is the size of the value, or of the length or count in front of it, where 0
	// takes the rest.
	width int
	// min and max bound the value, length or count. A max of 0 is no bound.
	min, max uint64
	// An ascending list sorts by its elements' bytes after the first sortOffset.
	ascending  bool
	sortOffset int
}

// A codec reads if it has an input, and otherwise writes, so one generated method
// serves both directions. Writing never changes the record. It keeps the first error.
type codec struct {
	input  *wire.Reader
	output []byte
	path   []string
	err    error
}

func (c *codec) check(err error) {
	if c.err == nil && err != nil {
		c.err = badInput("%s: %w", strings.Join(c.path, ": "), err)
	}
}

func (c *codec) require(condition bool, format string, args ...any) {
	if c.input != nil {
		c.check(c.input.Err)
	}
	if !condition {
		c.check(fmt.Errorf(format, args...))
	}
}

// within runs work unless there has been an error, and names the place of a new one.
func (c *codec) within(name string, work func()) {
	if c.err != nil {
		return
	}
	c.path = append(c.path, name)
	work()
	if c.input != nil {
		c.check(c.input.Err)
	}
	c.path = c.path[:len(c.path)-1]
}

// uint returns the integer that it has read, or writes value and returns it.
func (c *codec) uint(value uint64, width int) uint64 {
	if c.input != nil {
		return c.input.Uint(width)
	}
	c.output = append(c.output, wire.Uint(value, width)...)
	return value
}

func (c *codec) checkBounds(f field, what string, value uint64) {
	limit := uint64(math.MaxUint64)
	if f.max > 0 {
		limit = f.max
	} else if f.width > 0 && f.width < 8 {
		limit = 1<<(8*f.width) - 1
	}
	c.require(value >= f.min, "the %s is %d, but at least %d is needed", what, value, f.min)
	c.require(value <= limit, "the %s is %d, but the limit is %d", what, value, limit)
}

// store sets a field when reading.
func store[T any](c *codec, target *T, value T) {
	if c.input != nil {
		*target = value
	}
}

func (c *codec) tag(tag uint64) {
	c.require(c.uint(tag, 1) == tag, "it is another kind of entry")
}

// skipFlag passes over the byte 1 with which some entries may end.
func (c *codec) skipFlag() {
	if c.input != nil && len(c.input.Rest) == 1 && c.input.Rest[0] == 1 {
		c.input.Take(1)
	}
}

func (c *codec) fixed(f field, value []byte) {
	c.within(f.name, func() {
		if c.input != nil {
			c.input.Fill(value)
		} else {
			c.output = append(c.output, value...)
		}
	})
}

func number[T uint8 | uint16 | uint32 | uint64](c *codec, f field, value *T) {
	c.within(f.name, func() {
		store(c, value, T(c.uint(uint64(*value), f.width)))
		c.checkBounds(f, "value", uint64(*value))
	})
}

func boolean(c *codec, f field, value *bool) {
	var bit uint8
	if *value {
		bit = 1
	}
	f.max = 1
	number(c, f, &bit)
	store(c, value, bit == 1)
}

func amount(c *codec, f field, value **big.Int) {
	c.within(f.name, func() {
		if c.input != nil {
			*value = c.input.Amount()
		} else {
			data, err := wire.Amount(*value)
			c.check(err)
			c.output = append(c.output, data...)
		}
		switch {
		case *value == nil:
			c.checkBounds(f, "value", 0)
		case (*value).IsUint64():
			c.checkBounds(f, "value", (*value).Uint64())
		default:
			c.require(f.max == 0, "the value is %v, but the limit is %d", *value, f.max)
		}
	})
}

func enum[T ~string](c *codec, f field, value *T, numbers map[T]uint64) {
	c.within(f.name, func() {
		found := c.uint(numbers[*value], f.width)
		if c.input == nil {
			_, isKnown := numbers[*value]
			c.require(isKnown, "%q is not one of %q", *value, slices.Sorted(maps.Keys(numbers)))
			return
		}
		for name, candidate := range numbers {
			if candidate == found {
				*value = name
				return
			}
		}
		c.require(false, "the value %d is not known", found)
	})
}

func sized[T string | []byte](c *codec, f field, value *T) {
	c.within(f.name, func() {
		length := c.uint(uint64(len(*value)), f.width)
		if c.input == nil {
			c.output = append(c.output, *value...)
		} else if f.width == 0 {
			*value = T(c.input.Take(uint64(len(c.input.Rest))))
		} else {
			*value = T(c.input.Take(length))
		}
		c.checkBounds(f, "length", uint64(len(*value)))
	})
}

func cString(c *codec, f field, value *string) {
	sized(c, f, value)
	c.within(f.name, func() {
		c.require(!strings.Contains(*value, "\x00"), "it contains U+0000")
	})
}

func nested(c *codec, f field, value Record) {
	c.within(f.name, func() { value.code(c) })
}

func list[T any](c *codec, f field, items *[]T, element func(*T)) {
	c.within(f.name, func() {
		count := c.uint(uint64(len(*items)), f.width)
		takesRest := c.input != nil && f.width == 0
		store(c, items, nil)
		var previous []byte
		for i := uint64(0); c.err == nil && (i < count || takesRest && len(c.input.Rest) > 0); i++ {
			if c.input != nil {
				*items = append(*items, *new(T))
			}
			data := c.bytesOf(func() { element(&(*items)[i]) })
			if f.ascending && c.err == nil {
				c.require(i == 0 || bytes.Compare(previous, data[f.sortOffset:]) < 0,
					"the elements must be sorted by their bytes, without repeats")
				previous = data[f.sortOffset:]
			}
		}
		c.checkBounds(f, "count", uint64(len(*items)))
	})
}

// bytesOf returns the bytes that work reads or writes.
func (c *codec) bytesOf(work func()) []byte {
	if c.input == nil {
		start := len(c.output)
		work()
		return c.output[start:]
	}
	before := c.input.Rest
	work()
	return before[:len(before)-len(c.input.Rest)]
}

// present reports whether a field that only some variants have is to be read or written.
func present[T any](c *codec, name string, value **T, inVariant bool) bool {
	if inVariant {
		store(c, value, new(T))
	} else {
		store(c, value, nil)
	}
	c.within(name, func() {
		c.require(*value != nil || !inVariant, "it is missing")
		c.require(*value == nil || inVariant, "this variant has no such field")
	})
	return inVariant && *value != nil
}
