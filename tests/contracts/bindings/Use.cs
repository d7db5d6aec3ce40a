// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;
using System.Numerics;
using SamplerBindings;
using VTChain.Client;

using var client = new ChainClient([args[0]]);
var sampler = await SamplerClient.AtAsync(client, args[1]);
var key = Key.Load(args[2]);
var leaf = new Branch { Leaves = [] };
var sample = await sampler.EchoAsync(new Sample
{
    Flag = true, Small = -7, Large = long.MinValue, Funds = UInt128.MaxValue,
    Huge = -BigInteger.Pow(10, 40), Price = -12.50m, Text = "a\"\\\n%s é", Data = [0, 255],
    Holder = key.Address, Coin = "BVC", Class = State.OnHold, Grid = [[(1L << 53) + 1], []],
    States = [State.Open, null], Tree = new() { Weight = 1, Next = leaf, Leaves = [leaf] },
}, caller: key.Address);

var kept = await sampler.KeepAsync(key, sample, payment: 2m,
    options: new() { OnSigned = _ => Console.Out.WriteLineAsync("signed") });
Console.WriteLine(FormattableString.Invariant($"result {kept.Result}"));
foreach (var emitted in kept.Events.Cast<KeptEvent>())
    Console.WriteLine($"paid {emitted.Paid}");
await foreach (var (_, events) in sampler.EventsAsync(kept.Outcome.Height))
{
    if (events is [KeptEvent { State: State.OnHold }])
        Console.WriteLine("on hold");
    break;
}
await sampler.ImportAsync(key, 1);
await client.SendAsync(key, [await sampler.PrepareImportAsync(2), await sampler.PrepareImportAsync(3)]);
if (await sampler.TotalOfAsync(null) is null)
    Console.WriteLine($"total {await sampler.TotalOfAsync(key.Address)}");
