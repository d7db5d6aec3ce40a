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

// check returns an UnavailableError unless the node is healthy. With warn, an unhealthy
// node passes, and each new verdict on it is reported; then only a read needs the
// client's writes.
func (h *health) check(ctx context.Context, n *node, isSubmission bool, warn func(error)) error {
	h.lock.Lock()
	written, known := h.written, n.verdict
	h.lock.Unlock()
	if warn != nil && isSubmission {
		written = 0
	}
	if known.height >= written && time.Now().Before(known.expiry) {
		return nil
	}
	height, fault, err := probe(ctx, n, written)
	switch {
	case err != nil:
		return err
	case fault != "" && warn == nil:
		return n.unavailable(fault)
	case height < written:
		return n.unavailable(fmt.Sprintf("it is at block %d, but this client has written to block %d", height, written))
	}
	h.store(n, verdict{height, time.Now().Add(verdictLifetime)})
	if fault != "" {
		warn(n.unavailable(fault))
	}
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
	case status.Halted:
		fault = "its chain is halted"
	case !status.HasQuorum:
		fault = "it cannot reach a quorum of validators"
	case !status.CaughtUp:
		fault = "it has not caught up yet"
	}
	return uint64(status.Height), fault, nil
}
