// SPDX-License-Identifier: Apache-2.0

package client

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"io"
	"iter"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"vtchain/client/api"
)

const (
	// A node sends a comment every 15 seconds.
	silenceMax     = 40 * time.Second
	reconnectPause = 100 * time.Millisecond
	// A busy node is behind for moments, which is no outage.
	grace = time.Second
)

// An EventType selects events.
type EventType string

// The types of events.
const (
	EventFinal       EventType = "final"
	EventTransaction EventType = "transaction"
	EventTimer       EventType = "timer"
	EventHalted      EventType = "halted"
)

// A Position says where events begin. The zero value is the next block, counted from
// the start of the loop.
type Position struct {
	// After is the id of the last event that was processed, or ID@BLOCK. It overrides From.
	After string
	// From is a height.
	From uint64
}

// A Subscription selects events.
type Subscription struct {
	// Types is EventFinal and EventHalted by default.
	Types []EventType
	Position
	// Proof adds a proof to each transaction.
	Proof bool
}

// An Event has the fields that its type uses.
type Event struct {
	Type EventType `json:"-"`
	// ID is the value for [Position.After] that resumes after this event.
	ID     string     `json:"-"`
	Height api.Number `json:"height"`
	TimeMs int64      `json:"time_ms"`
	// Block is the id of the event's block. EventHalted omits it.
	Block string `json:"block"`

	// EventFinal has the block's id, and the ids of its first 1000 transactions.
	BlockID Hash       `json:"id"`
	TxCount api.Number `json:"tx_count"`
	Txs     []Hash     `json:"txs"`

	// EventTransaction has the transaction, its place and its receipt code.
	// EventTimer has Index and Run.
	Tx    *api.Transaction `json:"tx"`
	Index api.Number       `json:"index"`
	Code  string           `json:"code"`
	Run   *api.Run         `json:"run"`
	Proof *api.TxProof     `json:"proof"`
	// Subjects are the addresses, assets and certificates that the transaction concerns.
	Subjects []string `json:"subjects"`

	// EventHalted has the reason.
	Text string `json:"text"`
}

// Events yields each event once and in order, across reconnections and failovers. It
// ends with an error when the context ends, or when every node refuses access.
func (c *Client) Events(ctx context.Context, subscription Subscription) iter.Seq2[Event, error] {
	return func(yield func(Event, error) bool) {
		s := subscription
		err := c.pinStart(ctx, &s.Position)
		for err == nil {
			var events *eventStream
			err = c.failover.retry(ctx, c.timeout, onAnyNode, func(n *node) (err error) {
				events, err = n.subscribe(ctx, s)
				return err
			})
			if c.reportOutage(err) {
				sleep(ctx, grace)
				err = nil
				continue
			}
			if err != nil {
				break
			}
			hasMoved := false
			mustMove := func() bool {
				c.reportOutage(c.failover.run(ctx, grace, func(healthy *node) error {
					hasMoved = healthy != events.node
					return nil
				}))
				return hasMoved
			}
			if !events.relay(&s.Position, yield, mustMove) {
				return
			}
			if ctx.Err() == nil && !hasMoved {
				c.failover.leave(events.node)
			}
			sleep(ctx, reconnectPause)
		}
		yield(Event{}, err)
	}
}

// reportOutage tells the program if the error means that no node is healthy.
func (c *Client) reportOutage(err error) bool {
	if as[UnavailableError](err) == nil {
		return false
	}
	c.failover.warn(err)
	return true
}

// pinStart replaces "the next block" by a height, which a reconnection cannot move.
func (c *Client) pinStart(ctx context.Context, position *Position) error {
	id, block, _ := strings.Cut(position.After, "@")
	if strings.Trim(id, "0123456789.") != "" || strings.Trim(block, "0123456789abcdef") != "" {
		return badInput(`%q is not the id of an event, such as "12.1"`, position.After)
	}
	if *position != (Position{}) {
		return nil
	}
	status, err := c.RPC.ChainStatus(ctx)
	position.From = uint64(status.FinalHeight) + 1
	return err
}

// An eventStream is one connection's server-sent events, whose fields are one line each.
type eventStream struct {
	node   *node
	ctx    context.Context
	cancel context.CancelFunc
	body   io.ReadCloser
}

func (n *node) subscribe(ctx context.Context, s Subscription) (*eventStream, error) {
	query, header := url.Values{"chain": {n.chain}, "proof": {strconv.FormatBool(s.Proof)}}, http.Header{}
	var types []string
	for _, name := range s.Types {
		types = append(types, string(name))
	}
	if types != nil {
		query.Set("types", strings.Join(types, ","))
	}
	if s.After != "" {
		header.Set("Last-Event-ID", s.After)
	} else {
		query.Set("from", strconv.FormatUint(s.From, 10))
	}
	ctx, cancel := context.WithCancel(ctx)
	defer time.AfterFunc(n.timeout, cancel).Stop()
	body, err := n.open(ctx, http.MethodGet, "/events?"+query.Encode(), header, nil)
	if err != nil {
		cancel()
		return nil, err
	}
	return &eventStream{n, ctx, cancel, body}, nil
}

// Read ends the stream when the node is silent. The consumer's own time does not count.
func (s *eventStream) Read(buffer []byte) (int, error) {
	defer time.AfterFunc(silenceMax, s.cancel).Stop()
	return s.body.Read(buffer)
}

// relay yields events until the stream fails, and then closes it. It returns false if
// the consumer has stopped. At each keep-alive comment, mustMove may end the stream.
func (s *eventStream) relay(position *Position, yield func(Event, error) bool, mustMove func() bool) bool {
	defer s.cancel()
	defer s.body.Close()
	lines := bufio.NewScanner(s)
	lines.Buffer(nil, responseMax)
	fields := map[string]string{}
	for lines.Scan() && s.ctx.Err() == nil {
		if bytes.HasPrefix(lines.Bytes(), []byte(":")) && mustMove() {
			break
		}
		name, value, _ := bytes.Cut(lines.Bytes(), []byte(":"))
		switch string(name) {
		case "event", "id", "data":
			fields[string(name)] = string(bytes.TrimSpace(value))
		}
		if len(lines.Bytes()) > 0 || fields["data"] == "" {
			continue
		}
		event := Event{Type: EventType(fields["event"]), ID: fields["id"]}
		if event.Type == "evicted" || json.Unmarshal([]byte(fields["data"]), &event) != nil {
			break
		}
		if event.Type != EventHalted {
			position.After = strings.TrimSuffix(event.ID+"@"+event.Block, "@")
		}
		if !yield(event, nil) {
			return false
		}
		clear(fields)
	}
	return true
}
