// SPDX-License-Identifier: Apache-2.0
using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;

namespace VTChain.Client;

public enum EventType
{
    Final,
    Transaction,
    Halted,
    Timer,
}

/// <summary>An event. The manual's page on the API describes the data of each type.</summary>
/// <param name="Id">Store it with your result, and pass it as <c>after</c> to resume.</param>
public sealed record ChainEvent(EventType Type, string Id, JsonElement Data);

/// <summary>A stream of events that survives the loss of nodes.</summary>
internal sealed class Subscription(Transport transport, IEnumerable<EventType> types, ulong start,
    string? after, bool proof)
{
    // A node sends a comment every 15 seconds.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(40);
    private static readonly TimeSpan ReconnectPause = TimeSpan.FromMilliseconds(100);
    // A busy node is behind for moments, which is no outage.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly Dictionary<string, EventType> _types =
        types.Distinct().ToDictionary(type => type.ToString().ToLowerInvariant());
    private string? _after = after;

    public async IAsyncEnumerable<ChainEvent> ReadAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (_types.Count == 0)
            throw new InputException("give at least one type of event");
        if (_after?.Split('@', 2) is [var id, .. var block] &&
            !(id.All(c => char.IsAsciiDigit(c) || c == '.') && block.All(b => b.All(char.IsAsciiHexDigit))))
            throw new InputException($"'{_after}' is not the id of an event, such as 12.1");
        while (true)
        {
            var opened = await RunAsync(node => node.WithinAsync(node.Options.RequestTimeout,
                limit => ConnectAsync(node, limit), cancellationToken),
                null, Use.Any, cancellationToken).ConfigureAwait(false);
            if (opened is not ({ } node, { } lines))
            {
                await Task.Delay(Grace, cancellationToken).ConfigureAwait(false);
                continue;
            }
            var hasMoved = false;
            try
            {
                while (!hasMoved)
                {
                    var (next, isComment) = await NextAsync(node, lines, cancellationToken)
                        .ConfigureAwait(false);
                    if (isComment)
                    {
                        hasMoved = await RunAsync(healthy => Task.FromResult(healthy != node), Grace,
                            Use.Healthy, cancellationToken).ConfigureAwait(false);
                        continue;
                    }
                    if (next is null)
                        break;
                    _after = next.Type == EventType.Halted ? _after : PositionOf(next);
                    yield return next;
                }
            }
            finally
            {
                await lines.CompleteAsync().ConfigureAwait(false);
            }
            if (!hasMoved)
                transport.Leave(node);
            await Task.Delay(ReconnectPause, cancellationToken).ConfigureAwait(false);
        }
    }

    // With the block's id, a node that has another history refuses to continue.
    private static string PositionOf(ChainEvent last) =>
        last.Data.ValueKind == JsonValueKind.Object && last.Data.TryGetProperty("block", out var block)
            ? $"{last.Id}@{block}"
            : last.Id;

    // Returns the default value after it has reported an outage.
    private async Task<T?> RunAsync<T>(Func<Connection, Task<T>> task, TimeSpan? limit, Use use,
        CancellationToken cancellationToken)
    {
        try
        {
            return await transport.RunAsync(task, limit, use, cancellationToken).ConfigureAwait(false);
        }
        catch (UnavailableException error)
        {
            transport.OnOutage(error);
            return default;
        }
    }

    // Completing the reader closes the response.
    private async Task<(Connection, PipeReader)> ConnectAsync(Connection node,
        CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get,
            $"{node.Url}/events?chain={Uri.EscapeDataString(node.Options.Chain)}&from={start}" +
            $"&types={string.Join(',', _types.Keys)}&proof={(proof ? "true" : "false")}");
        if (!string.IsNullOrEmpty(_after))
            request.Headers.Add("Last-Event-ID", _after);
        var response = await node.SendAsync(request, cancellationToken).ConfigureAwait(false);
        return (node, PipeReader.Create(
            await response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false)));
    }

    // Returns neither when the node has failed. SseParser would hide the comments that show that a
    // node is alive, and takes no limit on an event's size. A node's fields are one line each.
    private async Task<(ChainEvent? Event, bool IsComment)> NextAsync(Connection node, PipeReader lines,
        CancellationToken cancellationToken)
    {
        var (name, id, data) = ("", "", "");
        try
        {
            while (true)
            {
                var line = await node.WithinAsync(SilenceMax, limit => ReadLineAsync(lines, limit),
                    cancellationToken).ConfigureAwait(false);
                switch (line.Split(':', 2, StringSplitOptions.TrimEntries))
                {
                    case ["event", var value]:
                        name = value;
                        break;
                    case ["id", var value]:
                        id = value;
                        break;
                    case ["data", var value]:
                        data = value;
                        break;
                    case [""] when _types.TryGetValue(name, out var type):
                        return (new(type, id, JsonElement.Parse(data)), false);
                    case ["", _] when name.Length == 0:
                        return (null, true);
                    case [""]:
                        (name, id, data) = ("", "", "");
                        break;
                }
            }
        }
        catch (Exception error) when (error is UnavailableException or JsonException)
        {
            return (null, false);
        }
    }

    private static async Task<string> ReadLineAsync(PipeReader lines,
        CancellationToken cancellationToken)
    {
        for (long searched = 0; searched <= Connection.ResponseSizeMax;)
        {
            var read = await lines.ReadAsync(cancellationToken).ConfigureAwait(false);
            if (read.Buffer.Slice(searched).PositionOf((byte)'\n') is { } end)
            {
                var line = Encoding.UTF8.GetString(read.Buffer.Slice(0, end));
                lines.AdvanceTo(read.Buffer.GetPosition(1, end));
                return line;
            }
            if (read.IsCompleted)
                break;
            searched = read.Buffer.Length;
            lines.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
        throw new IOException("the event stream has ended, or a line is too long");
    }
}
