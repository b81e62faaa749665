using System.Collections.Concurrent;
using System.Net.Security;
using ActorOrchestrator.DotnetEtcd.Carrying;
using Grpc.Core;
using Grpc.Net.Client;

namespace ActorOrchestrator.DotnetEtcd;

/// <summary>Carries the calls of an <see cref="EtcdClient"/> over gRPC for .NET, so that its interceptors, resolvers
/// and proxies apply.</summary>
/// <remarks>
/// <para>A channel must not have a retry or hedging policy: it would apply a write twice. The client repeats what is
/// safe by itself.</para>
/// <para>A port that accepts and stays silent, and a GOAWAY that has spared a call, count as
/// <see cref="SendState.MaybeSent"/>; the client's own connection knows that nothing was sent. Thread-safe.</para>
/// </remarks>
public sealed class GrpcTransport : IEtcdTransport
{
    private readonly Func<EtcdEndpoint, CallLane, CallInvoker> _find;
    private readonly CancellationTokenSource _closing = new();
    private readonly ConcurrentDictionary<(EtcdEndpoint, CallLane), Lazy<GrpcChannel>> _channels = [];

    /// <summary>Sends all calls to one invoker, whatever the client's endpoints are.</summary>
    /// <param name="invoker">Such as <c>channel.CreateCallInvoker()</c>. The channel stays yours to dispose of.</param>
    public GrpcTransport(CallInvoker invoker)
    {
        ArgumentNullException.ThrowIfNull(invoker);
        _find = (_, _) => invoker;
    }

    /// <summary>Makes a channel for each endpoint of a client: like that of dotnet-etcd, but without its retry policy
    /// and load balancer.</summary>
    /// <param name="options">
    /// Supplies the connection timeouts. Its <see cref="EtcdClientOptions.Tls"/> must be empty.
    /// </param>
    /// <param name="configure">Changes the channels.</param>
    /// <exception cref="ArgumentException">The options name TLS files.</exception>
    public GrpcTransport(EtcdClientOptions options, DotnetEtcdOptions? configure = null)
    {
        var channels = new DotnetEtcdChannels(options, configure ?? new DotnetEtcdOptions());
        _find = (endpoint, lane) =>
            channels.InvokerOf(_channels.GetOrAdd((endpoint, lane), _ => new(() => channels.Open(endpoint))).Value);
    }

    /// <inheritdoc/>
    public bool SingleThreaded => false;

    /// <inheritdoc/>
    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink)
    {
        ArgumentNullException.ThrowIfNull(sink);
        CallLane lane = head.Lane;
        return new GrpcCall(() => _find(endpoint, lane), head, sink, _closing.Token);
    }

    /// <summary>Ends the calls that are open, and disposes of the channels that it has made.</summary>
    public async ValueTask DisposeAsync()
    {
        await _closing.CancelAsync().ConfigureAwait(false);
        foreach (Lazy<GrpcChannel> channel in _channels.Values.Where(channel => channel.IsValueCreated))
        {
            channel.Value.Dispose();
        }
    }
}

/// <summary>What the constructors of dotnet-etcd's client take.</summary>
public sealed class DotnetEtcdOptions
{
    /// <summary>Changes each channel. A retry, hedging or load balancing policy is removed afterwards.</summary>
    public Action<GrpcChannelOptions>? ConfigureChannel { get; set; }

    /// <summary>Sets up TLS for endpoints with <c>https</c>; null trusts the machine's authorities.</summary>
    public Action<SslClientAuthenticationOptions>? ConfigureSsl { get; set; }

    /// <summary>See every call, the first one outermost. Their messages are bytes, not generated types.</summary>
    public IList<Grpc.Core.Interceptors.Interceptor> Interceptors { get; } = [];
}
