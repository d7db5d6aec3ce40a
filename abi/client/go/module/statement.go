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

// Statement passes every entry of an account to visit, oldest first, and stops at its first
// error. One of the client's nodes must be a coordinator.
func (c *Client) Statement(ctx context.Context, address Address, query StatementQuery, visit func(StatementEntry) error) (*Statement, error) {
	params := api.AccountStatementParams{
		Address: address, Asset: query.Asset, Count: cmp.Or(query.PageSize, statementPageMax),
		FromMs: unixMs(query.From), ToMs: unixMs(query.To),
	}
	var whole *Statement
	for {
		var page api.AccountStatementResult
		err := c.failover.run(ctx, c.timeout, func(n *node) (err error) {
			page, err = n.rpc().AccountStatement(ctx, params)
			// Another node may have pruned what the last one had.
			if err == nil && whole != nil &&
				(page.Opening != whole.Closing || page.Next != nil && *page.Next == params.Page) {
				return n.unavailable("its statement does not continue the previous page")
			}
			return err
		})
		if err != nil {
			return nil, err
		}
		whole = cmp.Or(whole, &Statement{Opening: page.Opening, CompleteFrom: uint64(page.CompleteFrom)})
		whole.Closing = page.Closing
		for _, entry := range page.Entries {
			if err := visit(entry); err != nil {
				return nil, err
			}
		}
		if page.Next == nil {
			return whole, nil
		}
		params.Page = *page.Next
	}
}

func unixMs(moment time.Time) *uint64 {
	if moment.IsZero() {
		return nil
	}
	return api.Uint64(uint64(max(moment.UnixMilli(), 0)))
}
