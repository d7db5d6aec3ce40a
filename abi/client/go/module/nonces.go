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
}

func newNonces() *nonces {
	return &nonces{turn: make(chan struct{}, 1), inFlight: map[uint64]bool{}}
}

// beginTurn fills the channel turn, unless it returns an error.
func (n *nonces) beginTurn(ctx context.Context, timeout time.Duration) error {
	// A free turn wins even against the shortest timeout.
	select {
	case n.turn <- struct{}{}:
		return nil
	default:
	}
	select {
	case n.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(timeout):
		return &UnavailableError{Reason: "the timeout passed behind earlier transactions of this key, " +
			"so this one was not signed; send it again"}
	}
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
