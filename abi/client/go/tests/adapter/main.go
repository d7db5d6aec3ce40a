// SPDX-License-Identifier: Apache-2.0

// Command adapter connects the shared scenario to this SDK. abi/client/README.md has the protocol.
package main

import (
	"bytes"
	"encoding"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"os"
	"reflect"
	"regexp"
	"strings"

	"vtchain/client"
	"vtchain/client/records"
)

// An object is a JSON object that keeps the order of its members.
type object []member

type member struct {
	name  string
	value any
}

func (o object) MarshalJSON() ([]byte, error) {
	var members [][]byte
	for _, m := range o {
		members = append(members, fmt.Appendf(nil, "%q:%s", m.name, client.Must(json.Marshal(toNeutral(m.value)))))
	}
	return fmt.Appendf(nil, "{%s}", bytes.Join(members, []byte(","))), nil
}

func fromNeutral(value any) any {
	switch v := value.(type) {
	case map[string]any:
		for key, item := range v {
			v[key] = fromNeutral(item)
		}
	case []any:
		for i, item := range v {
			v[i] = fromNeutral(item)
		}
	case string:
		if regexp.MustCompile(`^-?\d+n$`).MatchString(v) {
			number, _ := new(big.Int).SetString(v[:len(v)-1], 10)
			return number
		}
		if digits, ok := strings.CutPrefix(v, "0x"); ok {
			return client.Must(hex.DecodeString(digits))
		}
	}
	return value
}

func toNeutral(value any) any {
	v := reflect.ValueOf(value)
	if !v.IsValid() || v.Kind() == reflect.Pointer && v.IsNil() {
		return nil
	}
	switch value.(type) {
	case *big.Int:
		return fmt.Sprintf("%vn", value)
	case object, encoding.TextMarshaler:
		return value
	}
	switch kind := v.Kind(); {
	case kind == reflect.Pointer:
		return toNeutral(v.Elem().Interface())
	case v.CanInt() || v.CanUint():
		return fmt.Sprintf("%dn", value)
	case (kind == reflect.Slice || kind == reflect.Array) && v.Type().Elem().Kind() == reflect.Uint8:
		return fmt.Sprintf("0x%x", value)
	case kind == reflect.Slice:
		list := []any{}
		for _, item := range v.Seq2() {
			list = append(list, toNeutral(item.Interface()))
		}
		return list
	case kind == reflect.Map:
		var members object
		for key, item := range v.Seq2() {
			members = append(members, member{key.String(), item.Interface()})
		}
		return members
	case kind == reflect.Struct:
		return fieldsOf(v)
	}
	return value
}

func fieldsOf(v reflect.Value) (members object) {
	_, isRecord := reflect.New(v.Type()).Interface().(records.Record)
	for i := range v.NumField() {
		name, _, _ := strings.Cut(v.Type().Field(i).Tag.Get("json"), ",")
		value := reflect.Indirect(v.Field(i))
		switch {
		case name == "" || !value.IsValid():
		case isRecord && value.Type() == reflect.TypeFor[string]():
			// A record's text need not be UTF-8.
			members = append(members, member{name, []byte(value.String())})
		default:
			members = append(members, member{name, v.Field(i).Interface()})
		}
	}
	return members
}

// attempt returns the answer to an operation, which fails by panicking in client.Must.
func attempt(work func() any) (answer object) {
	defer func() {
		if failure := recover(); failure != nil {
			answer = describe(failure.(error))
		}
	}()
	return object{{"result", work()}}
}

func describe(err error) object {
	var (
		contract  *client.ContractError
		execution *client.ExecutionError
		rejected  *client.RejectedError
		rpc       *client.RPCError
		unknown   *client.OutcomeUnknownError
	)
	answer := func(class string, details ...member) object {
		return append(object{{"error", class}, {"message", err.Error()}}, details...)
	}
	switch {
	case errors.As(err, new(*client.InputError)):
		return answer("InputError")
	case errors.As(err, new(*client.UnavailableError)):
		return answer("UnavailableError")
	case errors.As(err, new(*client.AccessError)):
		return answer("AccessError")
	case errors.As(err, new(*client.ProofError)):
		return answer("ProofError")
	case errors.As(err, &contract):
		return answer("ContractError", member{"code", contract.Code}, member{"reason", contract.Reason})
	case errors.As(err, &execution):
		return answer("ExecutionError", member{"code", execution.Code})
	case errors.As(err, &rejected):
		return answer("RejectedError", member{"code", rejected.Code})
	case errors.As(err, &rpc):
		return answer("RpcError", member{"code", rpc.Code})
	case errors.As(err, &unknown):
		return answer("OutcomeUnknownError", member{"transaction", unknown.Transaction})
	}
	panic(err)
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for {
		var r request
		if err := input.Decode(&r); err == io.EOF {
			return
		} else if err != nil {
			panic(err)
		}
		check(output.Encode(attempt(func() any { return operations[r.Op](r) })))
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
