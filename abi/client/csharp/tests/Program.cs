// SPDX-License-Identifier: Apache-2.0
//
// With no argument, this is the scenario's adapter. `check ROUNDS SEED` tests what the scenario
// cannot reach, and gives each parser that many damaged inputs.
using System.Text;
using System.Text.Json.Nodes;

if (args is ["check", var rounds, var seed])
{
    await Checks.RunAsync();
    await Fuzz.RunAsync(int.Parse(rounds), new Random(int.Parse(seed)));
    return;
}
Console.InputEncoding = new UTF8Encoding();
var adapter = new Adapter();
while (Console.ReadLine() is { } line)
    Console.WriteLine(Neutral.Write(await Adapter.AttemptAsync(() => adapter.RunAsync(JsonNode.Parse(line)!))));
