// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bytes"
	"encoding"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/big"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"

	"vtchain/client/records"
)

// nestingMax is the depth that the contract ABI allows a value.
const nestingMax = 32

// An Interface describes a contract.
type Interface struct {
	Name    string        `json:"name"`
	Types   []Declaration `json:"types"`
	Methods []Declaration `json:"methods"`
	Events  []Declaration `json:"events"`
}

// A Declaration is a record or an event with Fields, an enum with Values, or a method.
type Declaration struct {
	Name    string   `json:"name"`
	Fields  []Field  `json:"fields"`
	Values  []string `json:"values"`
	Params  []Field  `json:"params"`
	Returns string   `json:"returns"`
	View    bool     `json:"view"`
}

// A Field is a name with a type of the contract ABI.
type Field struct {
	Name string `json:"name"`
	Type string `json:"type"`
}

// A Decimal is a contract's decimal number, such as "-12.50".
type Decimal string

func find(declarations []Declaration, name string) (Declaration, bool) {
	for _, declaration := range declarations {
		if declaration.Name == name {
			return declaration, true
		}
	}
	return Declaration{}, false
}

// encodeInput writes the input of a call. The node checks it against the interface.
func encodeInput(method string, args []any) (string, error) {
	call := []any{method}
	for i, arg := range args {
		value, err := toJSON(reflect.ValueOf(arg), 0)
		if err != nil {
			return "", badInput("argument %d of %s: %w", i+1, method, err)
		}
		call = append(call, value)
	}
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(call)
	return strings.TrimSuffix(text.String(), "\n"), err
}

func toJSON(v reflect.Value, depth int) (any, error) {
	if v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if !v.IsValid() || v.Kind() == reflect.Pointer && v.IsNil() {
		return nil, nil
	}
	if depth > nestingMax {
		return nil, fmt.Errorf("it is nested more than %d deep", nestingMax)
	}
	if marshaler, ok := v.Interface().(encoding.TextMarshaler); ok {
		text, err := marshaler.MarshalText()
		return string(text), err
	}
	switch kind := v.Kind(); {
	case kind == reflect.Pointer:
		return toJSON(v.Elem(), depth+1)
	case kind == reflect.Bool:
		return v.Bool(), nil
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10), nil
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10), nil
	case kind == reflect.String && utf8.ValidString(v.String()):
		return v.String(), nil
	case kind == reflect.String:
		return nil, fmt.Errorf("%q is not UTF-8; pass bytes as a []byte", v.String())
	case kind == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8:
		return hex.EncodeToString(v.Bytes()), nil
	case kind == reflect.Slice:
		return listToJSON(v, depth)
	case kind == reflect.Map && v.Type().Key().Kind() == reflect.String:
		return recordToJSON(v, depth)
	}
	return nil, fmt.Errorf("a contract takes no %v; pass a fraction as a Decimal, "+
		"a list as a slice and a record as a map", v.Type())
}

func listToJSON(v reflect.Value, depth int) (list []any, err error) {
	list = make([]any, v.Len())
	for i := range list {
		if list[i], err = toJSON(v.Index(i), depth+1); err != nil {
			return nil, err
		}
	}
	return list, nil
}

func recordToJSON(v reflect.Value, depth int) (record map[string]any, err error) {
	record = map[string]any{}
	for key, value := range v.Seq2() {
		if record[key.String()], err = toJSON(value, depth+1); err != nil {
			return nil, err
		}
	}
	return record, nil
}

// decode converts a contract's JSON to the Go value for a type of the interface.
func (i *Interface) decode(kind string, data json.RawMessage, depth int) (any, error) {
	if bytes.Equal(data, []byte("null")) {
		return nil, nil
	}
	if depth > nestingMax {
		return nil, fmt.Errorf("it is nested more than %d deep", nestingMax)
	}
	kind = strings.TrimSuffix(kind, "?")
	if element, isList := strings.CutSuffix(kind, "[]"); isList {
		var items []json.RawMessage
		err := json.Unmarshal(data, &items)
		list := make([]any, len(items))
		for n := 0; n < len(list) && err == nil; n++ {
			list[n], err = i.decode(element, items[n], depth+1)
		}
		return list, err
	}
	if declared, ok := find(i.Types, kind); ok && declared.Values == nil {
		return i.decodeFields(declared.Fields, data, depth)
	}
	return decodeScalar(kind, data)
}

// decodeFields leaves the fields that another version of the contract added as plain JSON.
func (i *Interface) decodeFields(fields []Field, data json.RawMessage, depth int) (map[string]any, error) {
	kinds := map[string]string{}
	for _, field := range fields {
		kinds[field.Name] = field.Type
	}
	var members map[string]json.RawMessage
	err := json.Unmarshal(data, &members)
	record := map[string]any{}
	for name, member := range members {
		if record[name], err = i.decode(kinds[name], member, depth+1); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return record, err
}

func decodeScalar(kind string, data json.RawMessage) (value any, err error) {
	// None of these types has escapes in its canonical JSON.
	switch text := strings.Trim(string(data), `"`); kind {
	case "int32":
		number, err := strconv.ParseInt(text, 10, 32)
		return int32(number), err
	case "int":
		return strconv.ParseInt(text, 10, 64)
	case "amount", "bigint":
		if number, ok := new(big.Int).SetString(text, 10); ok {
			return number, nil
		}
		return nil, fmt.Errorf("%q is not an integer", text)
	case "decimal":
		return Decimal(text), nil
	case "bytes":
		return hex.DecodeString(text)
	case "address":
		return records.ParseAddress(text)
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	err = decoder.Decode(&value)
	return value, err
}
