// SPDX-License-Identifier: Apache-2.0

// Package client signs VTChain transactions and talks to the nodes of one chain.
//
// Its errors are pointers to the types of this package, which [errors.As] tells apart,
// or the error of a context that has ended. After an [*OutcomeUnknownError] the
// transaction may still execute; after any other error it cannot execute later.
package client

import (
	"cmp"
	"context"
	"crypto/tls"
	"math/big"
	"net/http"
	"reflect"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
	"vtchain/client/records"
)

type (
	// An Address names an account or a contract; [records.ParseAddress] reads one.
	Address = records.Address
	// A Hash identifies a transaction, a block or an asset; [records.ParseHash] reads one.
	Hash = records.Hash
)

// Must returns value, and panics on an error. It suits scripts and examples.
func Must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// Config describes a chain and its nodes. Only Nodes is required.
type Config struct {
	// Nodes are URLs such as "https://node1.example:7201", in the order of preference.
	Nodes []string
	// Chain is "main" by default.
	Chain string
	// With a ChainID, the client signs only for that chain. Otherwise it keeps to the
	// first that it meets.
	ChainID *Hash
	// Token is the bearer token for the nodes that NodeTokens has no entry for.
	Token      string
	NodeTokens map[string]string
	// TLS can name a private CA and a client certificate; see [LoadTLS].
	TLS *tls.Config
	// Timeout is how long each step retries; 30 seconds by default. A context limits
	// a whole operation.
	Timeout time.Duration
	// RequestTimeout is how long a node has for an answer; 10 seconds by default.
	RequestTimeout time.Duration
	// AllowStale also reads from nodes that are behind or cut off, instead of waiting for a
	// healthy one.
	AllowStale bool
	// A subscription calls OnOutage repeatedly while it finds no healthy node; cancel
	// its context to end it. The default is a warning through log/slog.
	OnOutage func(error)
}

// A Client believes its nodes. It is safe for concurrent use.
type Client struct {
	// RPC has a function for each method of the API, with retries and failover.
	RPC api.Methods

	http     *http.Client
	failover failover
	timeout  time.Duration
	chainID  atomic.Pointer[Hash]
	nonces   sync.Map // Address to *nonces
	assets   sync.Map // string to api.AssetGetResult
}

// New checks the configuration. It does not connect yet.
func New(config Config) (*Client, error) {
	if len(config.Nodes) == 0 {
		return nil, badInput("give the addresses of one or more nodes")
	}
	if config.Timeout < 0 || config.RequestTimeout < 0 {
		return nil, badInput("a timeout cannot be negative")
	}
	c := &Client{timeout: cmp.Or(config.Timeout, 30*time.Second), http: &http.Client{
		Transport: &http.Transport{
			Proxy:               http.ProxyFromEnvironment,
			TLSClientConfig:     config.TLS.Clone(),
			MaxIdleConnsPerHost: 8,
			IdleConnTimeout:     10 * time.Second,
		},
		// A redirect could lead a token or a transaction to a host that nobody chose.
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}
	c.RPC.Caller = c
	c.failover.allowStale, c.failover.onOutage = config.AllowStale, config.OnOutage
	if config.ChainID != nil {
		id := *config.ChainID
		c.chainID.Store(&id)
	}
	for _, address := range config.Nodes {
		token, hasOwn := config.NodeTokens[address]
		if !hasOwn {
			token = config.Token
		}
		n, err := newNode(address, token)
		if err != nil {
			return nil, err
		}
		n.chain, n.http = cmp.Or(config.Chain, "main"), c.http
		n.timeout = cmp.Or(config.RequestTimeout, 10*time.Second)
		c.failover.nodes = append(c.failover.nodes, n)
	}
	return c, nil
}

// Close closes the idle connections. Running operations end with their contexts.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// Call calls any method with retries and failover, and decodes its result into the
// pointer result. [Client.RPC] has typed functions. To submit a transaction, use
// [Client.Submit], which tells a rejection from an unknown outcome.
func (c *Client) Call(ctx context.Context, method string, params, result any) error {
	if target := reflect.ValueOf(result); target.Kind() != reflect.Pointer || target.IsNil() {
		return badInput("the result of %s needs a pointer, not %T", method, result)
	}
	return c.failover.retry(ctx, c.timeout, useOf(method), func(n *node) error {
		return n.Call(ctx, method, params, result)
	})
}

// assetParameter turns "" and ISSUER/SYMBOL into ids, because a node knows only native symbols.
func assetParameter(asset string) (string, error) {
	name, symbol, isIssued := strings.Cut(asset, "/")
	if !isIssued {
		return cmp.Or(asset, Hash{}.String()), nil
	}
	issuer, err := records.ParseAddress(name)
	if err != nil || symbol == "" {
		return "", badInput("%q is not an asset; give ISSUER/SYMBOL with the issuer's address", asset)
	}
	return Hash(wire.TaggedHash("VTC/asset/1", issuer[:], []byte(symbol))).String(), nil
}

// Balance returns a balance in whole units. The asset is as in a [Payment].
func (c *Client) Balance(ctx context.Context, address Address, asset string) (string, error) {
	name, err := assetParameter(asset)
	if err != nil {
		return "", err
	}
	found, err := c.RPC.BalanceGet(ctx, api.BalanceGetParams{Address: address, Asset: name})
	return found.Amount, err
}

// Units converts whole units of an asset to smallest units, and returns the asset's id.
func (c *Client) Units(ctx context.Context, amount, asset string) (*big.Int, Hash, error) {
	known, ok := c.assets.Load(asset)
	if !ok {
		name, err := assetParameter(asset)
		if err != nil {
			return nil, Hash{}, err
		}
		found, err := c.RPC.AssetGet(ctx, api.AssetGetParams{Asset: name})
		if err != nil {
			return nil, Hash{}, err
		}
		known, _ = c.assets.LoadOrStore(asset, found)
	}
	found := known.(api.AssetGetResult)
	units, err := ParseAmount(amount, uint8(found.Decimals))
	return units, found.ID, err
}
