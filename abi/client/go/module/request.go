// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"context"
	"encoding/binary"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"vtchain/client/api"
	"vtchain/client/internal/wire"
)

const (
	requestKeyMax        = 256
	requestExpiryDefault = 5 * time.Minute
	// requestExpiryAlways is the limit for a random id, and the least that a chain may set for a key.
	requestExpiryAlways = 10 * time.Minute
	// A node further ahead could keep a transaction until the ledger has forgotten its key.
	nodeLeadMax = 2 * time.Hour
	// A proposal lasts as long as the chain allows, but at most a day.
	proposalExpiryMax = 24 * time.Hour
	clockMargin       = time.Minute
)

// A RequestID protects a transaction of version 3 against replay in place of a nonce.
type RequestID struct {
	ID Hash
	// Keyed says that ID is the hash of a key that the sender chose. Otherwise it is random.
	Keyed bool
	// ExpiresMs is the last block time that the transaction may have, in Unix milliseconds.
	ExpiresMs int64
}

// KeyedRequestID returns the request id for a key of 1 to 256 bytes, such as an order number.
func KeyedRequestID(key string, expires time.Time) (*RequestID, error) {
	if len(key) == 0 || len(key) > requestKeyMax || !utf8.ValidString(key) {
		return nil, badInput("the request id has %d bytes; give 1 to %d bytes of UTF-8, such as an order number",
			len(key), requestKeyMax)
	}
	return &RequestID{wire.TaggedHash("VTC/requestkey/1", []byte(key)), true, expires.UnixMilli()}, nil
}

// RandomRequestID returns a new request id, which must expire within 10 minutes of its block.
func RandomRequestID(expires time.Time) *RequestID {
	id := Hash(randomBytes(len(Hash{})))
	binary.BigEndian.PutUint32(id[:], uint32(expires.UnixMilli())) // This saves the nodes work.
	return &RequestID{id, false, expires.UnixMilli()}
}

// keyedRequest checks the options, and returns the caller's request id without an expiry, or nil.
func (o sendOptions) keyedRequest() (*RequestID, error) {
	switch {
	case o.requestExpiry < 0:
		return nil, badInput("the expiry of a request cannot be negative")
	case o.requestExpiry != 0 && o.needsNonce():
		return nil, badInput("Ordered and ValidFor use a nonce, so leave out RequestExpiry; ValidFor limits the blocks")
	case o.requestKey == nil:
		return nil, nil
	case o.needsNonce():
		return nil, badInput("a request id replaces the nonce, so it excludes Ordered and ValidFor; " +
			"use RequestExpiry to limit the time")
	}
	return KeyedRequestID(*o.requestKey, time.Time{})
}

func (o sendOptions) needsNonce() bool { return o.isOrdered || o.validFor > 0 }

// chooseRequest returns the request id of the next attempt.
func (d draft) chooseRequest(ctx context.Context, n *node, status api.ChainStatusResult) (*RequestID, error) {
	// The last block of an idle chain is old, so its time is only a lower bound.
	now := time.UnixMilli(max(status.FinalTimeMs, n.now().UnixMilli()))
	if time.Until(now) > nodeLeadMax {
		return nil, &AccessError{n.url, fmt.Sprintf("the node's time is %d minutes ahead of this machine's, and "+
			"an expiry allows for 120; correct this machine's clock, or use another node", time.Until(now)/time.Minute)}
	}
	if err := d.checkExpiry(ctx, n); err != nil {
		return nil, err
	}
	expiry := cmp.Or(d.requestExpiry, requestExpiryDefault)
	if d.keyed == nil {
		return RandomRequestID(now.Add(expiry)), nil
	}
	return &RequestID{d.keyed.ID, true, now.Add(d.saltedExpiry(expiry)).UnixMilli()}, nil
}

// checkExpiry refuses what the chain would refuse only after everyone has signed.
func (d draft) checkExpiry(ctx context.Context, n *node) error {
	if d.requestExpiry <= requestExpiryAlways {
		return nil
	}
	if d.keyed == nil {
		return badInput("the expiry may be at most 10 minutes; for more, give a request id")
	}
	limit, err := n.requestMemory(ctx)
	if d.requestExpiry > limit {
		return badInput("the expiry may be at most %v, which is chain.request_memory", limit)
	}
	return err
}

// requestMemory is unlimited if the node does not know it, as a light node may not.
func (n *node) requestMemory(ctx context.Context) (time.Duration, error) {
	found, err := n.rpc().ChainParams(ctx)
	if as[RPCError](err) != nil {
		err = nil
	}
	for _, parameter := range found.Parameters {
		if parameter.Name != "chain.request_memory" {
			continue
		}
		if days, err := strconv.Atoi(strings.TrimSuffix(parameter.Value, "d")); err == nil {
			return time.Duration(days) * 24 * time.Hour, nil
		}
		if limit, err := time.ParseDuration(parameter.Value); err == nil {
			return limit, nil
		}
	}
	return math.MaxInt64, err
}
