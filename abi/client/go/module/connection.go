// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"reflect"
	"strings"
	"sync/atomic"
	"time"

	"vtchain/client/api"
)

// responseMax is twice the largest response of a node.
const responseMax = 16 << 20

// A node makes requests to one node, without retries.
type node struct {
	url, token, chain string
	http              *http.Client
	timeout           time.Duration
	verdict           verdict
	// keepsDenials leaves a denial an [*RPCError], which differs from a refusal by HTTP or TLS.
	keepsDenials bool
	// clockLead is by how many milliseconds the node's clock is ahead of ours.
	clockLead atomic.Int64
}

func newNode(address, token string) (*node, error) {
	if !strings.Contains(address, "://") {
		address = "http://" + address
	}
	parts, err := url.Parse(address)
	if err != nil || parts.Scheme != "http" && parts.Scheme != "https" || parts.Hostname() == "" ||
		parts.User != nil || strings.ContainsAny(address, "?#") {
		return nil, badInput("the address of a node is a URL such as https://node1.example:7201")
	}
	token = strings.TrimSpace(token)
	if token != "" && parts.Scheme == "http" && !isLoopback(parts.Hostname()) {
		return nil, badInput("a token would travel unencrypted to %s; use https://", parts.Hostname())
	}
	if strings.ContainsFunc(token, func(r rune) bool { return r < '!' || r > '~' }) {
		return nil, badInput("the token is malformed")
	}
	return &node{url: strings.TrimRight(address, "/"), token: token}, nil
}

func isLoopback(host string) bool {
	address, err := netip.ParseAddr(host)
	return host == "localhost" || err == nil && address.IsLoopback() && !address.Is4In6()
}

func (n *node) rpc() api.Methods { return api.Methods{Caller: n} }

// Call implements [api.Caller].
func (n *node) Call(ctx context.Context, method string, params, result any) error {
	body, err := n.encodeRequest(method, params)
	if err != nil {
		return badInput("the parameters of %s are not a JSON object: %w", method, err)
	}
	reply, err := n.exchange(ctx, body)
	if err != nil {
		return err
	}
	reply = n.follow(ctx, method, body, reply)
	if reply.Error != nil {
		return n.classify(reply.Error)
	}
	if err := json.Unmarshal(reply.Result, result); err != nil {
		// Nothing of this answer may mix with that of the next node.
		reflect.ValueOf(result).Elem().SetZero()
		return n.unavailable(fmt.Sprintf("the result of %s is malformed: %v", method, err))
	}
	return nil
}

// An rpcReply has a result or an error.
type rpcReply struct {
	Result json.RawMessage `json:"result"`
	Error  *RPCError       `json:"error"`
}

// post returns the body of a successful response.
func (n *node) post(ctx context.Context, path, mediaType string, body []byte) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, n.timeout)
	defer cancel()
	response, err := n.open(ctx, http.MethodPost, path, http.Header{"Content-Type": {mediaType}}, body)
	if err != nil {
		return nil, err
	}
	defer response.Close()
	text, err := io.ReadAll(io.LimitReader(response, responseMax))
	if err != nil {
		return nil, n.unavailable(err)
	}
	return text, nil
}

func (n *node) exchange(ctx context.Context, body []byte) (reply rpcReply, err error) {
	text, err := n.post(ctx, "/rpc", "application/json", body)
	if err != nil {
		return reply, err
	}
	if json.Unmarshal(text, &reply) != nil || reply.Result == nil && reply.Error == nil {
		return reply, n.unavailable("the response is not JSON-RPC")
	}
	return reply, nil
}

func (n *node) encodeRequest(method string, params any) ([]byte, error) {
	text, err := json.Marshal(params)
	if err != nil {
		return nil, err
	}
	members := map[string]json.RawMessage{}
	if string(text) != "null" {
		if err := json.Unmarshal(text, &members); err != nil {
			return nil, err
		}
	}
	if api.TakesChain(method) {
		members["chain"] = Must(json.Marshal(n.chain))
	}
	return json.Marshal(map[string]any{"jsonrpc": "2.0", "id": 1, "method": method, "params": members})
}

// open returns the body of a successful response, which the caller closes.
func (n *node) open(ctx context.Context, verb, path string, header http.Header, body []byte) (io.ReadCloser, error) {
	request, err := http.NewRequestWithContext(ctx, verb, n.url+path, bytes.NewReader(body))
	if err != nil {
		return nil, &InputError{Err: err}
	}
	request.Header = header
	if n.token != "" {
		header.Set("Authorization", "Bearer "+n.token)
	}
	response, err := n.http.Do(request)
	if untrusted := as[tls.CertificateVerificationError](err); untrusted != nil {
		return nil, &AccessError{n.url, "TLS failed: " + untrusted.Err.Error()}
	}
	if err != nil {
		return nil, n.unavailable(as[url.Error](err).Err)
	}
	n.readClock(response.Header)
	status := response.StatusCode
	if status == http.StatusOK {
		return response.Body, nil
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(io.LimitReader(response.Body, 200))
	reason := fmt.Sprintf("HTTP %d: %s", status, bytes.TrimSpace(text))
	if status >= 500 || status == http.StatusRequestTimeout || status == http.StatusTooManyRequests {
		return nil, n.unavailable(reason)
	}
	return nil, &AccessError{n.url, reason}
}

// readClock takes the node's time from the field Date. That has whole seconds, so our own
// clock counts as right if it is within that second.
func (n *node) readClock(header http.Header) {
	if date, err := http.ParseTime(header.Get("Date")); err == nil {
		lead := date.UnixMilli() - time.Now().UnixMilli()
		n.clockLead.Store(min(max(0, lead), lead+999))
	}
}

// now returns the time on the node's clock, or on ours if a proxy has removed the field Date.
func (n *node) now() time.Time { return time.UnixMilli(time.Now().UnixMilli() + n.clockLead.Load()) }

func (n *node) unavailable(reason any) error {
	return &UnavailableError{n.url, fmt.Sprint(reason)}
}

func (n *node) classify(e *RPCError) error {
	switch e.Code {
	case api.CodeRefused:
		var data struct{ Code string }
		_ = json.Unmarshal(e.Data, &data) // Without data, the code stays empty.
		return &RejectedError{data.Code, e.Message, e.Data}
	case api.CodeDenied:
		if n.keepsDenials {
			return e
		}
		var data struct{ Reason string }
		if json.Unmarshal(e.Data, &data) == nil && data.Reason == "no_statements" {
			return &noStatementsError{AccessError{n.url, e.Message}}
		}
		return &AccessError{n.url, e.Message}
	case api.CodeBusy, api.CodeTimeOver, api.CodeHalted, api.CodeInternal:
		return n.unavailable(e.Message)
	}
	return e
}
