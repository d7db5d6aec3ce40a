# SPDX-License-Identifier: Apache-2.0
import sys
from decimal import Decimal

from sampler_client import Branch, KeptEvent, Sample, SamplerClient, State
from vtchain_client import Client, Key, SendOptions

client = Client([sys.argv[1]])
sampler = SamplerClient.at(client, sys.argv[2])
key = Key.load(sys.argv[3])
leaf = Branch(None, None, [])
sample = sampler.echo(Sample(
    flag=True, small=-7, large=-2**63, funds=2**128 - 1, huge=-10**40,
    price=Decimal("-12.50"), text='a"\\\n%s é', data=b"\0\xff", holder=key.address,
    coin="BVC", class_=State.ON_HOLD, no_limit=None, grid=[[2**53 + 1], []],
    states=[State.OPEN, None], tree=Branch(1, leaf, [leaf])), caller=key.address)

kept = sampler.keep(key, sample, payment="2",
                    options=SendOptions(on_signed=lambda _: print("signed")))
print("result", kept.result)
for event in kept.events:
    assert isinstance(event, KeptEvent)
    print("paid", event.paid)
_, [event] = next(sampler.events(start=kept.outcome.height))
if isinstance(event, KeptEvent) and event.state is State.ON_HOLD:
    print("on hold")
sampler.import_(key, for_=1)
client.send(key, [sampler.import_action(2), sampler.import_action(3)])
if sampler.total_of(None) is None:
    print("total", sampler.total_of(key.address))
