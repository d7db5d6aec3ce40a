// SPDX-License-Identifier: Apache-2.0
using System.Diagnostics;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace VTChain.Client;

/// <summary>Retries and failover among the nodes of one chain.</summary>
internal sealed class Transport : RpcMethods, IDisposable
{
    private const double FirstPauseSeconds = 0.1;
    private const double LongestPauseSeconds = 2;

    private readonly HttpClient _http;
    private readonly Connection[] _nodes;
    private readonly TimeSpan _timeout;
    private readonly bool _allowStale;
    private volatile int _current;

    public Transport(IEnumerable<NodeAddress> nodes, ClientOptions options)
    {
        if (options.RequestTimeout.TotalDays is <= 0 or > 1)
            throw new InputException("RequestTimeout must be positive, and at most a day");
        (_timeout, _allowStale, OnOutage) = (options.Timeout, options.AllowStale, options.OnOutage);
        _http = new(CreateHandler(options)) { Timeout = Timeout.InfiniteTimeSpan };
        _nodes = [.. nodes.Select(node => new Connection(_http, node, options))];
        if (_nodes.Length == 0)
            throw new InputException("give the address of at least one node");
    }

    public Health Health { get; } = new();

    public Action<UnavailableException> OnOutage { get; }

    public override Task<T> CallAsync<T>(string method,
        IReadOnlyDictionary<string, object?> parameters, CancellationToken cancellationToken = default) =>
        RunAsync(node => node.CallAsync<T>(method, parameters, cancellationToken), null,
            IsDiagnostic(method), cancellationToken);

    public Task<T> RunAsync<T>(Func<Connection, Task<T>> task, CancellationToken cancellationToken) =>
        RunAsync(task, null, false, cancellationToken);

    /// <summary>
    /// Runs a task on one healthy node after another while they are unavailable. A node that refuses
    /// access is not asked again in this run. What one does not find, the others are asked for once.
    /// A lenient run turns to unhealthy nodes after the first round.
    /// </summary>
    public Task<T> RunAsync<T>(Func<Connection, Task<T>> task, TimeSpan? limit, bool isLenient,
        CancellationToken cancellationToken) =>
        RetryAsync(task, limit, isLenient, false, cancellationToken);

    /// <summary>Runs a task that submits transactions.</summary>
    public Task<T> SubmitAsync<T>(Func<Connection, Task<T>> task, CancellationToken cancellationToken) =>
        RetryAsync(task, null, false, true, cancellationToken);

    private async Task<T> RetryAsync<T>(Func<Connection, Task<T>> task, TimeSpan? limit, bool isLenient,
        bool isSubmission, CancellationToken cancellationToken)
    {
        var timeout = limit ?? _timeout;
        var isAlone = _nodes.Length == 1;
        var mustCheck = !_allowStale && !(isLenient && isAlone);
        var warn = isAlone ? OnOutage : null;
        var (clock, first) = (Stopwatch.StartNew(), _current);
        List<Connection> nodes = [.. _nodes[first..], .. _nodes[..first]];
        VTChainException? missing = null, refusal = null, failure = null;
        for (var pause = FirstPauseSeconds; ; pause = Math.Min(2 * pause, LongestPauseSeconds))
        {
            foreach (var node in nodes.ToArray())
            {
                cancellationToken.ThrowIfCancellationRequested();
                try
                {
                    if (mustCheck)
                        await Health.CheckAsync(node, isSubmission, warn, cancellationToken)
                            .ConfigureAwait(false);
                    var result = await task(node).ConfigureAwait(false);
                    _current = Array.IndexOf(_nodes, node);
                    return result;
                }
                catch (UnavailableException error)
                {
                    failure = error;
                }
                catch (AccessException error)
                {
                    refusal = error;
                    nodes.Remove(node);
                }
                catch (RpcException error)
                    when (error.Code is RpcCode.NotFound or RpcCode.Elsewhere or RpcCode.Pruned)
                {
                    missing = error;
                }
                if (!isAlone || missing is null)
                    Health.Forget(node);
            }
            if (isLenient && mustCheck && missing is null)
            {
                mustCheck = false;
                continue;
            }
            var isLate = timeout != Timeout.InfiniteTimeSpan && clock.Elapsed >= timeout;
            if (missing is not null || nodes.Count == 0 || isLate)
                throw missing ?? refusal ?? failure!;
            var jittered = TimeSpan.FromSeconds(pause * (1 + Random.Shared.NextDouble()) / 2);
            await Task.Delay(jittered, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Makes the next run start with another node.</summary>
    public void Leave(Connection node)
    {
        Health.Forget(node);
        _current = (Array.IndexOf(_nodes, node) + 1) % _nodes.Length;
    }

    public void Dispose() => _http.Dispose();

    // Operators need these methods most when no node is healthy.
    private static bool IsDiagnostic(string method) => MethodsWithoutChain.Contains(method) ||
        method.Split('.') is ["chain", "status" or "draft_recovery" or "resume_voting"]
            or ["backup" or "events" or "monitor", _];

    private static SocketsHttpHandler CreateHandler(ClientOptions options)
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            // A proxy from the environment would see the tokens for a node on loopback.
            UseProxy = false,
            ConnectTimeout = options.RequestTimeout,
            // A new connection looks up the node's name again.
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
            // An event stream never ends, so it is closed instead of drained.
            MaxResponseDrainSize = 0,
        };
        if (options.TrustedCertificates is { } authorities)
        {
            handler.SslOptions.CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                // A private authority seldom publishes a revocation list that a client can fetch.
                RevocationMode = X509RevocationMode.NoCheck,
            };
            handler.SslOptions.CertificateChainPolicy.CustomTrustStore.AddRange(authorities);
        }
        if (options.ClientCertificate is { } certificate)
        {
            handler.SslOptions.ClientCertificateContext =
                SslStreamCertificateContext.Create(certificate, null, offline: true);
        }
        options.ConfigureHandler?.Invoke(handler);
        return handler;
    }
}
