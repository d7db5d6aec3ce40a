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

// run runs task on one healthy node after another while they are unavailable.
// A node that refuses access is not asked again in this run. What one node does not
// find, the others are asked for once.
func (f *failover) run(ctx context.Context, timeout time.Duration, task func(*node) error) error {
	return f.retry(ctx, timeout, false, task)
}

// retry is like run, but a lenient one turns to unhealthy nodes after the first round.
func (f *failover) retry(ctx context.Context, timeout time.Duration, isLenient bool, task func(*node) error) error {
	return f.loop(ctx, timeout, isLenient, false, task)
}

// submit is like run, for a task that submits transactions.
func (f *failover) submit(ctx context.Context, timeout time.Duration, task func(*node) error) error {
	return f.loop(ctx, timeout, false, true, task)
}

func (f *failover) loop(ctx context.Context, timeout time.Duration, isLenient, isSubmission bool, task func(*node) error) error {
	isAlone := len(f.nodes) == 1
	mustCheck := !f.allowStale && !(isLenient && isAlone)
	var warn func(error)
	if isAlone {
		warn = f.warn
	}
	began, first := time.Now(), f.current.Load()
	nodes := slices.Concat(f.nodes[first:], f.nodes[:first])
	var missing, refusal, failure error
	for pause := backoffFirst; ; pause = min(2*pause, backoffMax) {
		var remaining []*node
		for _, n := range nodes {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			var err error
			if mustCheck {
				err = f.health.check(ctx, n, isSubmission, warn)
			}
			if err == nil {
				err = task(n)
			}
			switch {
			case err == nil:
				f.current.Store(int32(slices.Index(f.nodes, n)))
				return nil
			case as[UnavailableError](err) != nil:
				failure, remaining = err, append(remaining, n)
			case as[AccessError](err) != nil:
				refusal = err
			case isMissing(err):
				missing = err
			default:
				return err
			}
			if !isAlone || missing == nil {
				f.health.forget(n)
			}
		}
		nodes = remaining
		if isLenient && mustCheck && missing == nil {
			mustCheck = false
			continue
		}
		if missing != nil || len(nodes) == 0 || time.Since(began) >= timeout {
			return cmp.Or(ctx.Err(), missing, refusal, failure)
		}
		sleep(ctx, pause/2+rand.N(pause/2))
	}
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
