// SPDX-License-Identifier: Apache-2.0

package wire

import "unsafe"

// A Codec reads and writes one type. Generated code builds them, which keeps
// reflection out of contracts. It has no exported methods, because the linker keeps
// those for every type if a library, such as text/template, calls methods by name.
type Codec[T any] struct {
	Read  func() T
	Write func(T)
	// WriteParts writes the first fields of a struct that is a key.
	WriteParts func(key T, count int)
	// Update assigns a value and keeps the memory that the old one refers to. It
	// is nil if copies of a T share no memory.
	Update func(old *T, value T)
	// memory returns what a pointer or a slice refers to. It is nil for other types.
	memory func(T) span
}

// ReadWithText reads a value, and also returns its JSON.
func ReadWithText[T any](c *Codec[T]) (T, string) {
	start := at
	value := c.Read()
	if in[at-1] == ',' {
		return value, in[start : at-1]
	}
	return value, in[start:at]
}

// Encode returns the JSON of a value. It overwrites the request.
func Encode[T any](c *Codec[T], value T) []byte {
	Begin()
	c.Write(value)
	return out[1 : len(out)-1]
}

// Decode returns the value of a JSON text. It replaces the answer.
func Decode[T any](c *Codec[T], text string) T {
	Resume(text + "\x00")
	return c.Read()
}

func (c *Codec[T]) writeAny(value any) bool {
	typed, ok := value.(T)
	if ok {
		c.Write(typed)
	}
	return ok
}

const unknownType = "events, calls and queries must come from the contract's own package, which declares their types"

// Find returns the codec of T among Events or Values.
func Find[T, Entry any](codecs []Entry) *Codec[T] {
	for _, entry := range codecs {
		if codec, ok := any(entry).(*Codec[T]); ok {
			return codec
		}
	}
	Abort("TypeError", unknownType)
	return nil
}

// WriteAny writes nil, or a value of one of the types in Values.
func WriteAny(value any) {
	if value == nil {
		WriteRaw("null,")
		return
	}
	for _, codec := range Values {
		if codec.writeAny(value) {
			return
		}
	}
	Abort("TypeError", unknownType)
}

// Bool returns the codec of bool.
func Bool[T ~bool]() Codec[T] {
	return Codec[T]{
		Read: func() T { return T(ReadBool()) },
		Write: func(value T) {
			if value {
				WriteRaw("true,")
			} else {
				WriteRaw("false,")
			}
		},
	}
}

// Int returns the codec of int32 or int.
func Int[T ~int32 | ~int64 | ~int](bits int) Codec[T] {
	return Codec[T]{
		Read:  func() T { return T(ReadInt(1<<(bits-1) - 1)) },
		Write: func(value T) { WriteInt(int64(value)) },
	}
}

// String returns the codec of string or decimal.
func String[T ~string]() Codec[T] {
	return Codec[T]{
		Read:  func() T { return T(ReadString()) },
		Write: func(value T) { WriteString(string(value)) },
	}
}

// Bytes returns the codec of bytes.
func Bytes[T ~[]byte]() Codec[T] {
	return Codec[T]{
		Read:  func() T { return ReadBytes() },
		Write: func(value T) { WriteBytes(value) },
		Update: func(old *T, value T) {
			if len(*old) == len(value) {
				copy(*old, value)
			} else {
				*old = value
			}
		},
		memory: func(value T) span { return spanOf(unsafe.SliceData(value), len(value)) },
	}
}

// BigInt returns the codec of *big.Int. It does not name that type, because
// math/big would add much code to every contract.
func BigInt[T any, P interface {
	*T
	SetString(string, int) (P, bool)
	Text(int) string
}]() Codec[P] {
	return Codec[P]{
		Read: func() P {
			value, ok := P(new(T)).SetString(ReadString(), 10)
			if !ok {
				Mismatch("a bigint")
			}
			return value
		},
		Write: func(value P) {
			if value == nil {
				value = new(T)
			}
			WriteQuoted(value.Text(10))
		},
		Update: func(old *P, value P) {
			if *old == nil {
				*old = value
			} else {
				**old = *value
			}
		},
		memory: func(value P) span { return spanOf((*T)(value), 1) },
	}
}

// Enum returns the codec of a type whose values have these names.
func Enum[T comparable](name string, names []string, values []T) Codec[T] {
	return Codec[T]{
		Read: func() (value T) {
			text := ReadString()
			for i := range names {
				if names[i] == text {
					return values[i]
				}
			}
			Mismatch("a value of " + name)
			return value
		},
		Write: func(value T) {
			for i := range values {
				if values[i] == value {
					WriteQuoted(names[i])
					return
				}
			}
			// The node refuses this. A value that is only compared must not fail.
			WriteQuoted("no constant of " + name)
		},
	}
}

// Optional returns the codec of T?.
func Optional[T any](item *Codec[T]) Codec[*T] {
	return Codec[*T]{
		Read: func() *T {
			if ReadNull() {
				return nil
			}
			value := item.Read()
			return &value
		},
		Write: func(value *T) {
			if value == nil {
				WriteRaw("null,")
			} else {
				item.Write(*value)
			}
		},
		Update: func(old **T, value *T) {
			if *old == nil || value == nil {
				isUncertain = isUncertain || *old != nil && hasParts(item, **old)
				*old = value
			} else {
				Assign(item, *old, *value)
			}
		},
		memory: func(value *T) span { return spanOf(value, 1) },
	}
}

// List returns the codec of T[]. KeepItems completes it for calls back.
func List[S ~[]T, T any](item *Codec[T]) Codec[S] {
	return Codec[S]{
		Read: func() (items S) {
			for Open('['); More(']'); {
				items = append(items, item.Read())
			}
			// Without spare capacity, appending to two copies gives two lists.
			return items[:len(items):len(items)]
		},
		Write: func(items S) {
			WriteRaw("[")
			for _, value := range items {
				item.Write(value)
			}
			Close(']')
		},
		Update: func(old *S, items S) { *old = items },
		memory: func(items S) span { return spanOf(unsafe.SliceData(items), len(items)) },
	}
}

// Text returns the codec of a type that has the methods of encoding.TextMarshaler
// and encoding.TextUnmarshaler.
func Text[T any, P interface {
	*T
	MarshalText() ([]byte, error)
	UnmarshalText([]byte) error
}]() Codec[T] {
	return Codec[T]{
		Read: func() (value T) {
			CheckText(P(&value).UnmarshalText([]byte(ReadString())))
			return value
		},
		Write: func(value T) {
			text, err := P(&value).MarshalText()
			CheckText(err)
			WriteString(string(text))
		},
	}
}

// CheckText fails the call if a marshaler has returned an error.
func CheckText(err error) {
	if err != nil {
		Abort("TypeError", err.Error())
	}
}
