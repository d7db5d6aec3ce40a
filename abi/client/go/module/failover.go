// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"context"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"vtchain/client/api"
)

const (
	backoffFirst = 100 * time.Millisecond
	backoffMax   = 2 * time.Second
)

// A failover retries among the nodes of one chain.
type failover struct {
	nodes []*node
	// current is the index of the node to ask first.
	current    atomic.Int32
	health     health
	allowStale bool
	onOutage   func(error)
}

// warn tells the program that no node is healthy.
func (f *failover) warn(err error) {
	if f.onOutage != nil {
		f.onOutage(err)
	} else {
		slog.Warn("no node is healthy", "error", err)
	}
}

// run retries a task that reads.
func (f *failover) run(ctx context.Context, timeout time.Duration, task func(*node) error) error {
	return f.retry(ctx, timeout, onHealthyNode, task)
}

// retry runs task on one healthy node after another while they are unavailable.
// A node that refuses access is not asked again in this run. What one node does not
// find, the others are asked for once.
func (f *failover) retry(ctx context.Context, timeout time.Duration, purpose use, task func(*node) error) error {
	began, first := time.Now(), f.current.Load()
	r := retries{
		failover: f, task: task, nodes: slices.Concat(f.nodes[first:], f.nodes[:first]),
		mustCheck: !f.allowStale && !(len(f.nodes) == 1 && purpose == onAnyNode),
	}
	for pause := backoffFirst; !r.round(ctx); pause = min(2*pause, backoffMax) {
		if purpose == onAnyNode && !r.isAnyHealthy {
			r.mustCheck = false
			continue
		}
		if r.missing != nil || len(r.nodes) == 0 || time.Since(began) >= timeout {
			// A node that is no coordinator is not at fault while one that may be is down.
			if len(r.nodes) > 0 && r.failure != nil && as[noStatementsError](r.refusal) != nil {
				r.refusal = nil
			}
			return cmp.Or(ctx.Err(), r.missing, r.refusal, r.failure)
		}
		sleep(ctx, pause/2+rand.N(pause/2))
	}
	return r.answer
}

// retries is the state of one call of [failover.retry].
type retries struct {
	*failover
	task      func(*node) error
	nodes     []*node
	mustCheck bool
	// isAnyHealthy tells whether a node got the task in the last round.
	isAnyHealthy bool

	answer, missing, refusal, failure error
}

// round asks each node once, and reports whether r.answer is final.
func (r *retries) round(ctx context.Context) bool {
	r.isAnyHealthy = false
	for _, n := range slices.Clone(r.nodes) {
		if r.answer = ctx.Err(); r.answer != nil {
			return true
		}
		var err error
		if r.mustCheck {
			err = r.health.check(ctx, n)
		}
		if err == nil {
			r.isAnyHealthy, err = true, r.task(n)
		}
		if r.settle(n, err) {
			return true
		}
	}
	return false
}

// settle notes the result of one node, and reports whether it is final.
func (r *retries) settle(n *node, err error) bool {
	switch {
	case as[UnavailableError](err) != nil:
		r.failure = err
	case as[AccessError](err) != nil:
		r.refusal = err
		r.nodes = slices.DeleteFunc(r.nodes, func(other *node) bool { return other == n })
	case isMissing(err):
		r.missing = err
	default:
		if r.answer = err; err == nil {
			r.current.Store(int32(slices.Index(r.failover.nodes, n)))
		}
		return true
	}
	if len(r.failover.nodes) > 1 || r.missing == nil {
		r.health.forget(n)
	}
	return false
}

// leave makes the next run start with another node.
func (f *failover) leave(n *node) {
	f.health.forget(n)
	f.current.Store(int32((slices.Index(f.nodes, n) + 1) % len(f.nodes)))
}

func isMissing(err error) bool {
	e := as[RPCError](err)
	return e != nil && (e.Code == api.CodeNotFound || e.Code == api.CodeElsewhere || e.Code == api.CodePruned)
}

func sleep(ctx context.Context, duration time.Duration) {
	select {
	case <-time.After(duration):
	case <-ctx.Done():
	}
}
