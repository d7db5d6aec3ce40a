// SPDX-License-Identifier: Apache-2.0
//
// A client of `vtchain contract test --serve`, for any test framework. The manual's
// page contract-tests.md lists the steps and their options.
using System.Diagnostics;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

/// <summary>A failed step. Its name is that of the contract's error.</summary>
public sealed class ChainException(string name, string message) : Exception(message)
{
    public string Name { get; } = name;
}

/// <summary>An empty chain.</summary>
public sealed class TestChain : IDisposable
{
    readonly Process process;
    readonly Dictionary<string, object> options = [];

    /// <summary>By default the folder is the nearest one above the tests with a contract.ini.</summary>
    public TestChain(string? folder = null)
    {
        var start = new ProcessStartInfo("vtchain", ["contract", "test", folder ?? FindFolder(), "--serve"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            StandardOutputEncoding = Encoding.UTF8,
        };
        process = Process.Start(start)!;
    }

    /// <summary>Sets an option for the next step, such as "as" or "value".</summary>
    public TestChain With(string option, object value)
    {
        options[option] = value;
        return this;
    }

    public JsonNode? Step(string name, params object?[] args)
    {
        object?[] request = [name, options, .. args];
        process.StandardInput.WriteLine(JsonSerializer.Serialize(request));
        options.Clear();
        var line = process.StandardOutput.ReadLine() ?? throw new IOException("vtchain has ended: see its messages");
        var reply = JsonNode.Parse(line)!;
        return reply["error"] is { } error
            ? throw new ChainException((string)error!, (string)reply["message"]!)
            : reply["result"];
    }

    /// <summary>Returns the contract's address.</summary>
    public string Deploy(params object?[] args) => (string)Step("deploy", args)!;

    public JsonNode? Call(string contract, string method, params object?[] args) =>
        Step("call", [contract, method, .. args]);

    public JsonNode? Query(string contract, string method, params object?[] args) =>
        Step("ask", [contract, method, .. args]);

    /// <summary>Lets time pass, such as "30d".</summary>
    public void Wait(string time) => Step("wait", time);

    /// <summary>Returns those of the last transaction.</summary>
    public JsonArray Events() => Step("events")!.AsArray();

    public void Dispose()
    {
        process.StandardInput.Close();
        process.WaitForExit();
        process.Dispose();
    }

    static string FindFolder()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "contract.ini")))
        {
            folder = folder.Parent ?? throw new FileNotFoundException("no folder above the tests has a contract.ini");
        }
        return folder.FullName;
    }
}
