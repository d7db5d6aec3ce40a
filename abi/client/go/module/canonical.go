// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"vtchain/client/api"
	"vtchain/client/records"
)

var (
	numberShape = regexp.MustCompile(`^(-?)0*(0|[1-9]\d*)(\.\d+)?$`)
	bytesShape  = regexp.MustCompile(`^(0x)?[0-9a-fA-F]*$`)
	assetShape  = regexp.MustCompile(`^[0-9a-fA-F]{64}$`)
	tokenID     = Hash{}.String()
	gasID       = Hash{1}.String()
)

// canonicalInput writes the input of a call in the canonical JSON of the contract ABI. A repeat
// under a request id must have the bytes of the first attempt, whichever client made it.
func (c *Contract) canonicalInput(ctx context.Context, method string, args []any) (string, error) {
	input, err := c.input(method, args)
	var call []any
	if err == nil {
		err = json.Unmarshal([]byte(input), &call)
	}
	if err != nil {
		return "", err
	}
	var status *api.ChainStatusResult
	r := rewriter{c.Interface.Types, func() *api.ChainStatusResult {
		if status == nil {
			status = new(api.ChainStatusResult)
			*status, err = c.Client.RPC.ChainStatus(ctx)
		}
		return status
	}}
	declared, _ := find(c.Interface.Methods, method)
	kinds := []string{"string"}
	for _, param := range declared.Params {
		if len(call) == len(kinds) && strings.HasSuffix(param.Type, "?") {
			call = append(call, nil)
		}
		kinds = append(kinds, param.Type)
	}
	kinds = append(kinds, make([]string, len(call))...)
	input = r.list(call, func(i int) string { return kinds[i] })
	return input, err
}

// A rewriter leaves whatever does not fit its type, for the node to refuse.
type rewriter struct {
	types  []Declaration
	status func() *api.ChainStatusResult
}

func (r rewriter) value(kind string, value any) string {
	if value == nil && kind == "asset" {
		value = tokenID
	}
	kind = strings.TrimSuffix(kind, "?")
	switch value := value.(type) {
	case string:
		return r.scalar(kind, value)
	case []any:
		return r.list(value, func(int) string { return strings.TrimSuffix(kind, "[]") })
	case map[string]any:
		if text, ok := r.record(kind, value); ok {
			return text
		}
	}
	text, _ := json.Marshal(value)
	return string(text)
}

func (r rewriter) list(items []any, kindAt func(int) string) string {
	texts := make([]string, len(items))
	for i, item := range items {
		texts[i] = r.value(kindAt(i), item)
	}
	return "[" + strings.Join(texts, ",") + "]"
}

func (r rewriter) record(kind string, given map[string]any) (string, bool) {
	declared, _ := find(r.types, kind)
	var texts []string
	unknown := len(given)
	for _, field := range declared.Fields {
		member, isGiven := given[field.Name]
		if isGiven {
			unknown--
		} else if !strings.HasSuffix(field.Type, "?") {
			return "", false
		}
		texts = append(texts, quoteJSON(field.Name)+":"+r.value(field.Type, member))
	}
	return "{" + strings.Join(texts, ",") + "}", unknown == 0
}

func (r rewriter) scalar(kind, text string) string {
	switch kind {
	case "int32", "int", "amount", "bigint", "decimal":
		return canonicalNumber(kind, text)
	case "bytes":
		if bytesShape.MatchString(text) {
			text = strings.ToLower(strings.TrimPrefix(text, "0x"))
		}
	case "address":
		if address, err := records.ParseAddress(text); err == nil {
			if text = address.String(); r.status().Parent != "" {
				text = address.SubchainString()
			}
		}
	case "asset":
		switch {
		case text == tokenID:
			text = r.status().Token.Symbol
		case text == gasID:
			text = r.status().Gas.Symbol
		case assetShape.MatchString(text):
			text = strings.ToLower(text)
		}
	}
	return quoteJSON(text)
}

func canonicalNumber(kind, text string) string {
	parts := numberShape.FindStringSubmatch(text)
	if parts == nil {
		return quoteJSON(text)
	}
	if text = parts[2] + parts[3]; strings.ContainsAny(text, "123456789") {
		text = parts[1] + text
	}
	if _, err := strconv.ParseUint(parts[2]+parts[3], 10, 53); err == nil && (kind == "int32" || kind == "int") {
		return text
	}
	return quoteJSON(text)
}

func quoteJSON(text string) string {
	quoted := []byte{'"'}
	for _, c := range []byte(text) {
		switch {
		case c < ' ':
			quoted = fmt.Appendf(quoted, `\u%04x`, c)
		case c == '"' || c == '\\':
			quoted = append(quoted, '\\', c)
		default:
			quoted = append(quoted, c)
		}
	}
	return string(quoted) + `"`
}
