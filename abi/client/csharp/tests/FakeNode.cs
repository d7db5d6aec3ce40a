// SPDX-License-Identifier: Apache-2.0
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;

/// <summary>An HTTP server on loopback that answers as a test tells it to.</summary>
sealed class FakeNode : IDisposable
{
    readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    /// <param name="answer">It gets the head and the JSON of a request, and returns a body.</param>
    public FakeNode(Func<string, JsonNode?, string> answer)
    {
        _listener.Start();
        Url = $"http://{_listener.LocalEndpoint}";
        _ = ServeAsync(answer);
    }

    public string Url { get; }

    public void Dispose() => _listener.Dispose();

    async Task ServeAsync(Func<string, JsonNode?, string> answer)
    {
        while (true)
        {
            using var peer = await _listener.AcceptTcpClientAsync();
            using var reader = new StreamReader(peer.GetStream(), Encoding.Latin1);
            var (head, body) = ("", Array.Empty<char>());
            while (await reader.ReadLineAsync() is { Length: > 0 } line)
            {
                head += line + "\n";
                if (line.Split(": ") is ["Content-Length", var size])
                    body = new char[int.Parse(size)];
            }
            if (body.Length > 0)
                await reader.ReadBlockAsync(body);
            var text = answer(head, body.Length > 0 ? JsonNode.Parse(Encoding.Latin1.GetBytes(body)) : null);
            await peer.GetStream().WriteAsync(
                Encoding.UTF8.GetBytes($"HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n{text}"));
        }
    }
}
