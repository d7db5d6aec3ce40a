// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"fmt"
	"regexp"
	"sync"
	"time"

	"vtchain/client/api"
)

const verdictLifetime = 2 * time.Second

var diagnostic = regexp.MustCompile(`^(chain\.(status|draft_recovery|resume_voting)$|(backup|events|monitor)\.)`)

// A use is what a node is needed for.
type use int

const (
	onHealthyNode use = iota
	// onAnyNode suits a task that is right on a node in any state, as a submission is. It gets
	// the other nodes if none is healthy.
	onAnyNode
)

func useOf(method string) use {
	// Operators need these methods most when no node is healthy.
	if !api.TakesChain(method) || diagnostic.MatchString(method) {
		return onAnyNode
	}
	return onHealthyNode
}

// health decides whether a node may answer: it is current and has the client's writes.
type health struct {
	// lock also guards the verdict of each node.
	lock    sync.Mutex
	written uint64
}

type verdict struct {
	height uint64
	expiry time.Time
}

// check returns an UnavailableError unless the node is healthy.
func (h *health) check(ctx context.Context, n *node) error {
	h.lock.Lock()
	written, known := h.written, n.verdict
	h.lock.Unlock()
	if time.Now().Before(known.expiry) && known.height >= written {
		return nil
	}
	height, fault, err := probe(ctx, n, written)
	switch {
	case err != nil:
		return err
	case fault != "":
		return n.unavailable(fault)
	case height < written:
		return n.unavailable(fmt.Sprintf("it is at block %d, but this client has written to block %d", height, written))
	}
	h.store(n, verdict{height, time.Now().Add(verdictLifetime)})
	return nil
}

func (h *health) forget(n *node) { h.store(n, verdict{}) }

func (h *health) store(n *node, v verdict) {
	h.lock.Lock()
	defer h.lock.Unlock()
	n.verdict = v
}

// recordWrite notes that the node has reported a transaction as final in this block.
func (h *health) recordWrite(n *node, height uint64) {
	h.lock.Lock()
	defer h.lock.Unlock()
	h.written, n.verdict.height = max(h.written, height), max(n.verdict.height, height)
}

func probe(ctx context.Context, n *node, written uint64) (height uint64, fault string, err error) {
	status := struct {
		Height    api.Number `json:"executed_height"`
		Halted    bool       `json:"halted"`
		HasQuorum bool       `json:"quorum_reachable"`
		CaughtUp  bool       `json:"caught_up"`
	}{HasQuorum: true, CaughtUp: true}
	switch err := n.Call(ctx, "chain.status", nil, &status); {
	case as[AccessError](err) != nil || as[RPCError](err) != nil:
		return written, "", nil // The client may have only the right to submit.
	case err != nil:
		return 0, "", err
	}
	return uint64(status.Height), faultOf(status.Halted, status.HasQuorum, status.CaughtUp), nil
}

// faultOf returns why such a node is not healthy, or "".
func faultOf(isHalted, hasQuorum, hasCaughtUp bool) string {
	switch {
	case isHalted:
		return "its chain is halted"
	case !hasQuorum:
		return "it cannot reach a quorum of validators"
	case !hasCaughtUp:
		return "it has not caught up yet"
	}
	return ""
}
