// SPDX-License-Identifier: Apache-2.0

package wire

import "math/bits"

const hexDigits = "0123456789abcdef"

// out is the request. Every value in it is followed by a comma.
var out = append(make([]byte, 0, 1024), '[')

// WriteRaw writes a piece of JSON.
func WriteRaw(text string) {
	out = append(out, text...)
}

// Close replaces the last comma with a bracket.
func Close(bracket byte) {
	if last := len(out) - 1; out[last] == ',' {
		out = out[:last]
	}
	out = append(out, bracket, ',')
}

// WriteQuoted writes a string that needs no escapes.
func WriteQuoted(text string) {
	out = append(append(append(out, '"'), text...), '"', ',')
}

// WriteString writes any string. The node refuses it unless it is UTF-8.
func WriteString(text string) {
	b, start := append(out, '"'), 0
	for i := range len(text) {
		if c := text[i]; c < ' ' || c == '"' || c == '\\' {
			b = append(append(b, text[start:i]...), '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
			start = i + 1
		}
	}
	out = append(append(b, text[start:]...), '"', ',')
}

// WriteBytes writes bytes in hexadecimal.
func WriteBytes(data []byte) {
	b := append(out, '"')
	for _, c := range data {
		b = append(b, hexDigits[c>>4], hexDigits[c&15])
	}
	out = append(b, '"', ',')
}

// formatDigits writes a 128-bit number at the end of text, and returns its start.
func formatDigits(text *[40]byte, high, low uint64) int {
	start := len(text)
	for {
		var digit uint64
		if high == 0 {
			rest := low / 10
			low, digit = rest, low-rest*10
		} else {
			low, digit = bits.Div64(high%10, low, 10)
			high /= 10
		}
		start--
		text[start] = '0' + byte(digit)
		if high|low == 0 {
			return start
		}
	}
}

// Digits returns a 128-bit number in decimal.
func Digits(high, low uint64) string {
	var text [40]byte
	return string(text[formatDigits(&text, high, low):])
}

// WriteNumber writes a sign and a 128-bit magnitude.
func WriteNumber(negative bool, high, low uint64) {
	var text [40]byte
	start := formatDigits(&text, high, low)
	if negative {
		start--
		text[start] = '-'
	}
	out = append(append(append(out, '"'), text[start:]...), '"', ',')
}

// WriteInt writes an integer as the node does, which quotes only large ones.
func WriteInt(value int64) {
	magnitude := uint64(value)
	if value < 0 {
		magnitude = -magnitude
	}
	if magnitude >= 1<<53 {
		WriteNumber(value < 0, 0, magnitude)
		return
	}
	if value < 0 {
		out = append(out, '-')
	}
	var text [40]byte
	out = append(append(out, text[formatDigits(&text, 0, magnitude):]...), ',')
}
