// SPDX-License-Identifier: Apache-2.0
using System.Diagnostics;
using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace VTChain.Client;

/// <summary>What a run is for, which decides how it goes on when no node is healthy.</summary>
internal enum Use
{
    /// <summary>It waits for a healthy node.</summary>
    Healthy,
    /// <summary>It is right on a node in any state, as a submission is, so it takes the others.</summary>
    Any,
}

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
            IsDiagnostic(method) ? Use.Any : Use.Healthy, cancellationToken);

    public Task<T> RunAsync<T>(Func<Connection, Task<T>> task, CancellationToken cancellationToken) =>
        RunAsync(task, null, Use.Healthy, cancellationToken);

    /// <summary>
    /// Runs a task on one healthy node after another while they are unavailable. A node that refuses
    /// access is not asked again in this run. What one does not find, the others are asked for once.
    /// </summary>
    public async Task<T> RunAsync<T>(Func<Connection, Task<T>> task, TimeSpan? limit, Use use,
        CancellationToken cancellationToken)
    {
        var mustCheck = !_allowStale && !(use == Use.Any && _nodes.Length == 1);
        var (clock, first) = (Stopwatch.StartNew(), _current);
        var run = new Run<T>(this, [.. _nodes[first..], .. _nodes[..first]], task, cancellationToken);
        for (var pause = FirstPauseSeconds; ; pause = Math.Min(2 * pause, LongestPauseSeconds))
        {
            if (await run.AskEachAsync(mustCheck).ConfigureAwait(false))
                return run.Result;
            if (use == Use.Any && !run.IsAnyHealthy)
            {
                mustCheck = false;
                continue;
            }
            if (run.IsHopeless || IsOver(clock, limit))
                throw run.Error;
            var jittered = TimeSpan.FromSeconds(pause * (1 + Random.Shared.NextDouble()) / 2);
            await Task.Delay(jittered, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>Runs a task that submits transactions.</summary>
    public Task<T> SubmitAsync<T>(Func<Connection, Task<T>> task, CancellationToken cancellationToken) =>
        RunAsync(task, null, Use.Any, cancellationToken);

    /// <summary>The client's timeout, in the range that a wait accepts.</summary>
    public int TimeoutMs => _timeout == Timeout.InfiniteTimeSpan
        ? Timeout.Infinite : (int)Math.Clamp(_timeout.TotalMilliseconds, 0, int.MaxValue);

    /// <summary>Tells whether a limit, or else the client's timeout, has passed.</summary>
    public bool IsOver(Stopwatch clock, TimeSpan? limit = null) =>
        (limit ?? _timeout) != Timeout.InfiniteTimeSpan && clock.Elapsed >= (limit ?? _timeout);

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

    /// <summary>The rounds of one task.</summary>
    private sealed class Run<T>(Transport transport, List<Connection> nodes,
        Func<Connection, Task<T>> task, CancellationToken cancellationToken)
    {
        private VTChainException? _refusal, _failure;

        public T Result { get; private set; } = default!;

        public RpcException? Missing { get; private set; }

        public bool IsAnyHealthy { get; private set; }

        public bool IsHopeless => Missing is not null || nodes.Count == 0;

        public VTChainException Error => Missing ?? (IsCoordinatorDown ? null : _refusal) ?? _failure!;

        // A node that is no coordinator is not at fault while one that may be is down.
        private bool IsCoordinatorDown => nodes.Count > 0 && _failure is not null &&
            _refusal?.InnerException is RpcException answer &&
            answer.Details?.Member("reason")?.ToString() == "no_statements";

        // Returns whether the task has succeeded, and notes the failures after which another node may help.
        public async Task<bool> AskEachAsync(bool mustCheck)
        {
            IsAnyHealthy = false;
            foreach (var node in nodes.ToArray())
            {
                cancellationToken.ThrowIfCancellationRequested();
                try
                {
                    if (mustCheck)
                        await transport.Health.CheckAsync(node, cancellationToken).ConfigureAwait(false);
                    IsAnyHealthy = true;
                    Result = await task(node).ConfigureAwait(false);
                    transport._current = Array.IndexOf(transport._nodes, node);
                    return true;
                }
                catch (UnavailableException error)
                {
                    _failure = error;
                }
                catch (AccessException error)
                {
                    _refusal = error;
                    nodes.Remove(node);
                }
                catch (RpcException error)
                    when (error.Code is RpcCode.NotFound or RpcCode.Elsewhere or RpcCode.Pruned)
                {
                    Missing = error;
                }
                if (transport._nodes.Length > 1 || Missing is null)
                    transport.Health.Forget(node);
            }
            return false;
        }
    }
}
