// SPDX-License-Identifier: Apache-2.0

package wire

import (
	"math/bits"
	"strings"
)

// The answer, with a zero byte after it, and the position in it. The node sends
// only canonical JSON, but another contract's result may have any type, so
// reading checks it.
var (
	in string
	at int
)

// Mismatch fails the call because the answer has another type.
func Mismatch(expected string) {
	Abort("TypeError", "expected "+expected)
}

// Suspend returns the rest of the answer, for Resume.
func Suspend() string { return in[at:] }

// Resume continues to read an answer after other requests.
func Resume(rest string) { in, at = rest, 0 }

// finish moves to the end of a value, and past its comma or colon.
func finish(end int) {
	if c := in[end]; c == ',' || c == ':' {
		end++
	}
	at = end
}

// ReadNull consumes null. The last arguments of a call may be absent instead.
func ReadNull() bool {
	if in[at] == 'n' {
		finish(at + len("null"))
		return true
	}
	return in[at] == ']'
}

// Open consumes the bracket that starts a list or a record.
func Open(bracket byte) {
	if in[at] != bracket {
		Mismatch("a value that starts with " + string(rune(bracket)))
	}
	at++
}

// More returns false, and consumes the bracket, at the end of a list or record.
func More(bracket byte) bool {
	if in[at] != bracket {
		return true
	}
	finish(at + 1)
	return false
}

// ReadBool reads true or false.
func ReadBool() bool {
	value := in[at] == 't'
	if !value && in[at] != 'f' {
		Mismatch("a bool")
	}
	Skip()
	return value
}

// ParseDigits reads decimal digits from the start of text, as long as they fit
// 128 bits, and returns how many it took.
func ParseDigits(text string) (high, low uint64, length int) {
	for ; length < len(text); length++ {
		digit := uint64(text[length]) - '0'
		if digit > 9 {
			break
		}
		if length < 19 {
			low = low*10 + digit
			continue
		}
		lost, tenHigh := bits.Mul64(high, 10)
		upper, tenLow := bits.Mul64(low, 10)
		nextLow, carry := bits.Add64(tenLow, digit, 0)
		nextHigh, carry := bits.Add64(tenHigh, upper, carry)
		if lost|carry != 0 {
			break
		}
		high, low = nextHigh, nextLow
	}
	return high, low, length
}

// ReadNumber reads a number or a string of digits.
func ReadNumber() (negative bool, high, low uint64) {
	end, quoted := at, in[at] == '"'
	if quoted {
		end++
	}
	if negative = in[end] == '-'; negative {
		end++
	}
	high, low, length := ParseDigits(in[end:])
	end += length
	if length == 0 || quoted != (in[end] == '"') {
		Mismatch("an integer in the range of its type")
	}
	if quoted {
		end++
	}
	finish(end)
	return negative, high, low
}

// ReadInt reads an integer from -maximum-1 to maximum.
func ReadInt(maximum uint64) int64 {
	negative, high, low := ReadNumber()
	if negative {
		maximum++
	}
	if high != 0 || low > maximum {
		Mismatch("an integer in the range of its type")
	}
	if negative {
		return -int64(low)
	}
	return int64(low)
}

// ReadQuoted reads a string and leaves its escapes in place.
func ReadQuoted() string {
	if in[at] != '"' {
		Mismatch("a string")
	}
	start := at + 1
	end := start + strings.IndexByte(in[start:], '"')
	if in[end-1] == '\\' {
		// That quotation mark may be escaped, which only the slower way tells.
		for end = start; in[end] != '"'; end++ {
			if in[end] == '\\' {
				end++
			}
		}
	}
	finish(end + 1)
	return in[start:end]
}

func hexByte(text string) (value byte) {
	for _, c := range [2]byte{text[0], text[1]} {
		switch {
		case '0' <= c && c <= '9':
			value = value<<4 | (c - '0')
		case 'a' <= c && c <= 'f':
			value = value<<4 | (c - 'a' + 10)
		default:
			Mismatch("bytes")
		}
	}
	return value
}

// ReadString reads a string, or the name of a field.
func ReadString() string {
	text := ReadQuoted()
	if strings.IndexByte(text, '\\') < 0 {
		return text
	}
	plain := make([]byte, 0, len(text))
	for i := 0; i < len(text); i++ {
		c := text[i]
		if c == '\\' {
			i++
			if c = text[i]; c == 'u' {
				c = hexByte(text[i+len("u00"):])
				i += len("00xx")
			}
		}
		plain = append(plain, c)
	}
	return string(plain)
}

// ReadBytes reads bytes in hexadecimal.
func ReadBytes() []byte {
	text := ReadString()
	if len(text)%2 != 0 {
		Mismatch("bytes")
	}
	data := make([]byte, len(text)/2)
	for i := range data {
		data[i] = hexByte(text[2*i:])
	}
	return data
}

// Skip consumes a value of any type.
func Skip() {
	switch c := in[at]; c {
	case '"':
		ReadQuoted()
	case '[', '{':
		// In ASCII, each closing bracket comes two after its opening one.
		for at++; More(c + 2); {
			Skip()
		}
	default:
		end := at
		for in[end] != 0 && in[end] != ',' && in[end] != ']' && in[end] != '}' {
			end++
		}
		finish(end)
	}
}
