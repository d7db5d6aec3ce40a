// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"fmt"
	"math"
	"math/big"
	"os"

	"example/sampler"
	"vtchain/client"
	"vtchain/client/records"
)

func number(digits string) *big.Int {
	n, _ := new(big.Int).SetString(digits, 0)
	return n
}

func main() {
	ctx := context.Background()
	chain := client.Must(client.New(client.Config{Nodes: os.Args[1:2]}))
	contract := client.Must(sampler.NewSamplerClient(ctx, chain, client.Must(records.ParseAddress(os.Args[2]))))
	key := client.Must(client.LoadKey(os.Args[3], ""))
	holder, open, weight := key.Address(), sampler.StateOpen, int64(1)
	contract.Caller = holder
	sample := client.Must(contract.Echo(ctx, sampler.Sample{
		Flag: true, Small: -7, Large: math.MinInt64, Funds: number("0xffffffffffffffffffffffffffffffff"),
		Huge: number("-10000000000000000000000000000000000000000"), Price: "-12.50", Text: "a\"\\\n%s é",
		Data: []byte{0, 255}, Holder: holder, Coin: "BVC", Class: sampler.StateOnHold,
		Grid: [][]int64{{1<<53 + 1}, nil}, States: []*sampler.State{&open, nil},
		Tree: sampler.Branch{Weight: &weight, Next: &sampler.Branch{}, Leaves: []sampler.Branch{{}}},
	}))

	kept := client.Must(contract.Keep(ctx, key, sample, sampler.Funds{Amount: "2"},
		client.OnSigned(func(client.SignedTransaction) error {
			_, err := fmt.Println("signed")
			return err
		})))
	fmt.Println("result", kept.Result)
	for _, event := range kept.Events {
		fmt.Println("paid", event.(sampler.KeptEvent).Paid)
	}
	for next, err := range contract.Events(ctx, client.Position{From: uint64(kept.Height)}) {
		if client.Must(next, err).Emitted[0].(sampler.KeptEvent).State == sampler.StateOnHold {
			fmt.Println("on hold")
		}
		break
	}
	client.Must(contract.Import(ctx, key, 1))
	client.Must(chain.SendAll(ctx, key, []records.Payload{
		client.Must(contract.ImportAction(ctx, 2)), client.Must(contract.ImportAction(ctx, 3)),
	}))
	if client.Must(contract.TotalOf(ctx, nil)) == nil {
		fmt.Println("total", *client.Must(contract.TotalOf(ctx, &holder)))
	}
}
