// SPDX-License-Identifier: Apache-2.0
using System.Net;
using System.Net.Http.Headers;
using System.Security.Authentication;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace VTChain.Client;

/// <summary>Requests to one node, without retries.</summary>
internal sealed partial class Connection : RpcMethods
{
    /// <summary>Twice the largest response of a node.</summary>
    public const int ResponseSizeMax = 16 << 20;

    private readonly HttpClient _http;
    private readonly AuthenticationHeaderValue? _authorization;
    // The node's clock in its last response, in Unix seconds; 0 if that had none.
    private long _dateSeconds;

    public Connection(HttpClient http, NodeAddress node, ClientOptions options)
    {
        var text = node.Url.Contains("://") ? node.Url : $"http://{node.Url}";
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url) ||
            url is not { Scheme: "http" or "https", UserInfo: "" })
            throw new InputException(
                "the address of a node is a URL such as https://node1.example:7201");
        (_http, Options, Url) = (http, options, url.GetLeftPart(UriPartial.Path).TrimEnd('/'));
        if ((node.Token ?? options.Token)?.Trim() is not { Length: > 0 } token)
            return;
        if (url.Scheme == "http" && !Loopback().IsMatch(url.Host))
            throw new InputException($"a token would travel unencrypted to {url.Host}; use https://");
        if (token.AsSpan().ContainsAnyExceptInRange('!', '~'))
            throw new InputException("the token is malformed");
        _authorization = new("Bearer", token);
    }

    public string Url { get; }

    public ClientOptions Options { get; }

    /// <summary>
    /// The node's time at its last response, or else ours. The header has whole seconds, so the
    /// milliseconds are ours; they keep two attempts under one key apart.
    /// </summary>
    public long ClockMs
    {
        get
        {
            var (own, seconds) = (DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), Volatile.Read(ref _dateSeconds));
            return seconds == 0 ? own : (seconds * 1000) + (own % 1000);
        }
    }

    public override async Task<T> CallAsync<T>(string method,
        IReadOnlyDictionary<string, object?> parameters, CancellationToken cancellationToken = default)
    {
        var given = parameters.Where(pair => pair.Value is not null).ToDictionary();
        if (!MethodsWithoutChain.Contains(method))
            given["chain"] = Options.Chain;
        var body = JsonSerializer.Serialize(
            new { jsonrpc = "2.0", id = 1, method, @params = given }, ApiJson.Options);
        var reply = await ExchangeAsync(body, cancellationToken).ConfigureAwait(false);
        // The empty token overrides that of the options.
        reply = await Archives.FollowAsync(method, Url, reply, archive =>
            new Connection(_http, new(archive, ""), Options).ExchangeAsync(body, cancellationToken))
            .ConfigureAwait(false);
        try
        {
            if (reply.Member("error") is { } error)
                throw ErrorOf(error);
            return (reply.Member("result") ?? throw Unavailable("the response is not JSON-RPC")).As<T>();
        }
        catch (JsonException error)
        {
            throw Unavailable($"the response is malformed: {error.Message}", error);
        }
    }

    private Task<JsonElement> ExchangeAsync(string body, CancellationToken cancellationToken) =>
        PostAsync("/rpc", Encoding.UTF8.GetBytes(body), "application/json", cancellationToken);

    /// <summary>Returns the JSON of the response.</summary>
    public Task<JsonElement> PostAsync(string path, byte[] body, string mediaType,
        CancellationToken cancellationToken)
    {
        return WithinAsync(Options.RequestTimeout, async limit =>
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, Url + path);
            request.Content = new ByteArrayContent(body) { Headers = { ContentType = new(mediaType) } };
            using var response = await SendAsync(request, limit).ConfigureAwait(false);
            Volatile.Write(ref _dateSeconds, response.Headers.Date?.ToUnixTimeSeconds() ?? 0);
            await response.Content.LoadIntoBufferAsync(ResponseSizeMax, limit).ConfigureAwait(false);
            return JsonElement.Parse(
                await response.Content.ReadAsByteArrayAsync(limit).ConfigureAwait(false));
        }, cancellationToken);
    }

    /// <summary>Returns a successful response, whose body the caller reads.</summary>
    public async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request,
        CancellationToken cancellationToken)
    {
        request.Headers.Authorization = _authorization;
        var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead,
            cancellationToken).ConfigureAwait(false);
        if (response.StatusCode == HttpStatusCode.OK)
            return response;
        using (response)
        {
            var (status, start) = ((int)response.StatusCode, new byte[200]);
            var body = await response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
            var size = await body.ReadAsync(start, cancellationToken).ConfigureAwait(false);
            var reason = $"HTTP {status}: {Encoding.UTF8.GetString(start, 0, size).Trim()}";
            throw status is >= 500 or 408 or 429
                ? Unavailable(reason) : new AccessException($"{Url}: {reason}");
        }
    }

    /// <summary>Limits the time of an exchange with this node, and translates its failures.</summary>
    public async Task<T> WithinAsync<T>(TimeSpan time, Func<CancellationToken, Task<T>> exchange,
        CancellationToken cancellationToken)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(time);
        try
        {
            return await exchange(limit.Token).ConfigureAwait(false);
        }
        catch (HttpRequestException error) when (error.InnerException is AuthenticationException tls)
        {
            throw new AccessException($"{Url}: TLS failed: {tls.Message}", error);
        }
        catch (Exception error) when (error is OperationCanceledException or HttpRequestException
            or IOException or JsonException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw Unavailable(error switch
            {
                OperationCanceledException => "it did not answer in time",
                JsonException => $"the response is malformed: {error.Message}",
                _ => error.GetBaseException().Message,
            }, error);
        }
    }

    public UnavailableException Unavailable(string reason, Exception? cause = null) =>
        new($"{Url}: {reason}", cause);

    private VTChainException ErrorOf(JsonElement error)
    {
        var (message, data) = (error.Member("message")?.As<string>() ?? "", error.Member("data"));
        return (RpcCode?)error.Member("code")?.As<int>() switch
        {
            RpcCode.Refused =>
                new RejectedException(message, data?.Member("code")?.As<string>() ?? "", data),
            RpcCode.Denied => new AccessException(message, new RpcException(message, RpcCode.Denied, data)),
            RpcCode.Busy or RpcCode.TimeOver or RpcCode.Halted or RpcCode.Internal or null =>
                Unavailable(message),
            RpcCode code => new RpcException(message, code, data),
        };
    }

    [GeneratedRegex(@"\A(localhost|127(\.[0-9]+){3}|\[::1\])\z")]
    private static partial Regex Loopback();
}
