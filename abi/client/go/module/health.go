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

// isDiagnostic reports the methods that operators need most when no node is healthy.
func isDiagnostic(method string) bool {
	return !api.TakesChain(method) || diagnostic.MatchString(method)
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
	if known.height >= written && time.Now().Before(known.expiry) {
		return nil
	}
	height, err := probe(ctx, n, written)
	if err == nil {
		h.store(n, verdict{height, time.Now().Add(verdictLifetime)})
	}
	return err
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

func probe(ctx context.Context, n *node, written uint64) (uint64, error) {
	status := struct {
		Height    api.Number `json:"executed_height"`
		Halted    bool       `json:"halted"`
		HasQuorum bool       `json:"quorum_reachable"`
		CaughtUp  bool       `json:"caught_up"`
	}{HasQuorum: true, CaughtUp: true}
	switch err := n.Call(ctx, "chain.status", nil, &status); {
	case as[AccessError](err) != nil || as[RPCError](err) != nil:
		return written, nil // The client may have only the right to submit.
	case err != nil:
		return 0, err
	case status.Halted:
		return 0, n.unavailable("its chain is halted")
	case !status.HasQuorum:
		return 0, n.unavailable("it cannot reach a quorum of validators")
	case !status.CaughtUp:
		return 0, n.unavailable("it has not caught up yet")
	case uint64(status.Height) < written:
		return 0, n.unavailable(fmt.Sprintf("it is at block %d, but this client has written to block %d", status.Height, written))
	}
	return uint64(status.Height), nil
}
