// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"sync"
	"time"
)

// nonces hands out the nonces of one account to any number of goroutines.
type nonces struct {
	// A sender fills this channel until a node has taken its transaction, so that a
	// rejection leaves no gap that would block later ones.
	turn chan struct{}

	mutex    sync.Mutex
	inFlight map[uint64]bool
	// Every nonce below floor is final, whatever a lagging node says.
	floor uint64
	// When a node last took a transaction in its turn.
	takenAt time.Time
}

func newNonces() *nonces {
	return &nonces{turn: make(chan struct{}, 1), inFlight: map[uint64]bool{}}
}

// beginTurn fills the channel turn, unless it returns an error. It gives up once it has
// waited for timeout without a call of markTaken.
func (n *nonces) beginTurn(ctx context.Context, timeout time.Duration) error {
	// A free turn wins even against the shortest timeout.
	select {
	case n.turn <- struct{}{}:
		return nil
	default:
	}
	// Another goroutine watches the time, because a repeated select would lose its place in the queue.
	waiting, stop := context.WithCancel(ctx)
	defer stop()
	go func() {
		defer stop()
		for left := timeout; left > 0 && waiting.Err() == nil; left = timeout - n.sinceTaken() {
			sleep(waiting, left)
		}
	}()
	select {
	case n.turn <- struct{}{}:
		return nil
	case <-waiting.Done():
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return &UnavailableError{Reason: "no node took an earlier transaction of this key within the timeout, " +
		"so this one was not signed; send it again"}
}

func (n *nonces) markTaken() {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.takenAt = time.Now()
}

func (n *nonces) sinceTaken() time.Duration {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	return time.Since(n.takenAt)
}

// reserve reserves the lowest free nonce, given the next one according to a node.
func (n *nonces) reserve(reported uint64) uint64 {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	nonce := max(reported, n.floor)
	for n.inFlight[nonce] {
		nonce++
	}
	n.inFlight[nonce] = true
	return nonce
}

func (n *nonces) release(nonce uint64, isFinal bool) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	delete(n.inFlight, nonce)
	if isFinal {
		n.floor = max(n.floor, nonce+1)
	}
}
