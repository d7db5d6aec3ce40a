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
	forRead use = iota
	forSubmission
	// forDiagnosis checks no node after the first round.
	forDiagnosis
	// forSearch accepts only a healthy node.
	forSearch
)

func (h *health) useOf(method string) use {
	// Operators need these methods most when no node is healthy.
	if !api.TakesChain(method) || diagnostic.MatchString(method) {
		return forDiagnosis
	}
	h.lock.Lock()
	defer h.lock.Unlock()
	// Until the client has written, a lookup takes the nodes as a submission does.
	if (method == "tx.get" || method == "tx.proof") && h.written == 0 {
		return forSubmission
	}
	return forRead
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
	// fault says why the node's chain is not current.
	fault string
	// isFallback means that the node is not healthy, but will do if no other is.
	isFallback bool
}

func (v verdict) renewed() verdict {
	v.expiry = time.Now().Add(verdictLifetime)
	return v
}

// check returns an UnavailableError unless the node is healthy, or was chosen as the
// fallback a moment ago. Even on a fallback, a read needs the client's writes.
func (h *health) check(ctx context.Context, n *node, purpose use) (verdict, error) {
	h.lock.Lock()
	written, known := h.written, n.verdict
	h.lock.Unlock()
	willDo := func(v verdict) bool { return purpose == forSubmission || purpose == forRead && v.height >= written }
	if time.Now().Before(known.expiry) &&
		(known.isFallback && willDo(known) || !known.isFallback && known.height >= written) {
		return known, nil
	}
	height, fault, err := probe(ctx, n, written)
	found := verdict{height: height, fault: fault}
	switch {
	case err != nil:
		return found, err
	case height < written:
		fault = fmt.Sprintf("it is at block %d, but this client has written to block %d", height, written)
	case fault == "":
		h.store(n, found.renewed())
		return found, nil
	}
	found.isFallback = willDo(found)
	return found, n.unavailable(fault)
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
