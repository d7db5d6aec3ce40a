// SPDX-License-Identifier: Apache-2.0

package client

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	"vtchain/client/api"
)

const hopsMax = 4

// Only reads are followed, so that no node can have a command run elsewhere.
var followed = []string{"block.get", "tx.get", "tx.proof", "account.get", "balance.get"}

// An archive that hides the chain from strangers says "not found".
var uninformative = []int{api.CodePruned, api.CodeDenied, api.CodeNotFound}

// follow repeats a call for pruned data at the archives that the node names, without the
// token. It returns the first result, or else the most telling error.
func (n *node) follow(ctx context.Context, method string, body []byte, best rpcReply) rpcReply {
	if !slices.Contains(followed, method) {
		return best
	}
	trail := n.addArchives(nil, best.Error)
	for i := 0; i < len(trail); i++ {
		archive, err := newNode(trail[i], "")
		if err != nil {
			continue
		}
		archive.http, archive.timeout = n.http, n.timeout
		answer, err := archive.exchange(ctx, body)
		if err != nil {
			continue
		}
		if answer.Error == nil {
			return answer
		}
		trail = archive.addArchives(trail, answer.Error)
		if !slices.Contains(uninformative, answer.Error.Code) {
			best = answer
		}
	}
	return best
}

func (n *node) addArchives(trail []string, e *RPCError) []string {
	var data struct {
		Height   *uint64 `json:"height"`
		Archives []struct {
			API   string `json:"api"`
			First uint64 `json:"first_height"`
		} `json:"archives"`
	}
	if e == nil || e.Code != api.CodePruned || json.Unmarshal(e.Data, &data) != nil {
		return trail
	}
	for _, a := range data.Archives {
		isSafe := strings.HasPrefix(a.API, "https://") ||
			strings.HasPrefix(a.API, "http://") && strings.HasPrefix(n.url, "http://")
		mayHold := data.Height == nil || a.First <= *data.Height
		if isSafe && mayHold && len(trail) < hopsMax && !slices.Contains(trail, a.API) {
			trail = append(trail, a.API)
		}
	}
	return trail
}
