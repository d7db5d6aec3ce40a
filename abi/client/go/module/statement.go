// SPDX-License-Identifier: Apache-2.0

package client

import (
	"cmp"
	"context"
	"time"

	"vtchain/client/api"
)

const statementPageMax = 1000

// A StatementEntry is one credit or debit. The Amount of a debit is negative.
type StatementEntry = api.AccountStatementResultEntriesItem

// A StatementQuery selects entries. The zero value selects all of the chain's token.
type StatementQuery struct {
	// Asset is as in a [Payment].
	Asset string
	// From is the beginning of the period, and To the first moment after it.
	From, To time.Time
	// PageSize is the number of entries in each request, 1000 by default and at most.
	PageSize uint64
}

// A Statement has the balances before and after a period, in whole units.
type Statement struct {
	Opening, Closing string
	// CompleteFrom is the first height whose entries the node has. Earlier ones are in Opening.
	CompleteFrom uint64
}

// Statement passes to visit the entries that lead from the opening to the closing balance,
// oldest first, and no later ones. It stops at the first error of visit. One of the client's
// nodes must be a coordinator.
func (c *Client) Statement(ctx context.Context, address Address, query StatementQuery, visit func(StatementEntry) error) (*Statement, error) {
	if query.Asset != "" {
		var err error
		if query.Asset, err = assetParameter(query.Asset); err != nil {
			return nil, err
		}
	}
	params := api.AccountStatementParams{
		Address: address, Asset: query.Asset, Count: cmp.Or(query.PageSize, statementPageMax),
		FromMs: unixMs(query.From), ToMs: unixMs(query.To),
	}
	var end, page api.AccountStatementResult
	err := c.failover.run(ctx, c.timeout, func(n *node) (err error) {
		// The end is fixed first, because the account may go on paying meanwhile.
		newest := params
		newest.NewestFirst, newest.Count = true, 1
		if end, err = n.rpc().AccountStatement(ctx, newest); err == nil {
			page, err = n.rpc().AccountStatement(ctx, params)
		}
		return err
	})
	whole := &Statement{page.Opening, end.Closing, uint64(page.CompleteFrom)}
	for err == nil {
		for _, entry := range page.Entries {
			if uint64(entry.Height) > lastHeight(end) {
				return whole, nil
			}
			if err := visit(entry); err != nil {
				return nil, err
			}
		}
		if page.Next == nil {
			return whole, nil
		}
		previous := page
		params.Page = *page.Next
		err = c.failover.run(ctx, c.timeout, func(n *node) (err error) {
			if page, err = n.rpc().AccountStatement(ctx, params); err == nil && !continues(page, previous, end) {
				return n.unavailable("it lacks entries of this statement, as it is behind or has pruned them")
			}
			return err
		})
	}
	return nil, err
}

func continues(page, previous, end api.AccountStatementResult) bool {
	return uint64(page.Height) >= max(uint64(end.Height), lastHeight(end)) &&
		page.Opening == previous.Closing && uint64(page.CompleteFrom) <= lastHeight(previous) &&
		(page.Next == nil || *page.Next != *previous.Next)
}

func lastHeight(page api.AccountStatementResult) uint64 {
	if len(page.Entries) == 0 {
		return 0
	}
	return uint64(page.Entries[len(page.Entries)-1].Height)
}

func unixMs(moment time.Time) *uint64 {
	if moment.IsZero() {
		return nil
	}
	return api.Uint64(uint64(max(moment.UnixMilli(), 0)))
}
