using System.Net.Security;
using ActorOrchestrator.Etcd.Channels.Network;
using Grpc.Core;
using Grpc.Net.Client;

namespace ActorOrchestrator.DotnetEtcd;

/// <summary>Carries the calls of an <see cref="EtcdClient"/> over gRPC channels that the application makes or changes,
/// so that its interceptors, resolvers and proxies apply.</summary>
/// <remarks>
/// <para>A channel must not have a retry or hedging policy: it would apply a write twice. The client repeats what is
/// safe by itself.</para>
/// <para>On a channel that the application has made, a request to a port that accepts and stays silent counts as
/// <see cref="SendState.MaybeSent"/>. Thread-safe.</para>
/// </remarks>
public sealed class GrpcTransport : IEtcdTransport
{
    private readonly NetworkTransport _transport;

    /// <summary>Sends all calls to one invoker, whatever the client's endpoints are.</summary>
    /// <param name="invoker">Such as <c>channel.CreateCallInvoker()</c>. The channel stays yours to dispose of.</param>
    public GrpcTransport(CallInvoker invoker)
    {
        ArgumentNullException.ThrowIfNull(invoker);
        _transport = new NetworkTransport(_ => (null, invoker));
    }

    /// <summary>Makes a channel for each endpoint of a client: like that of dotnet-etcd, but without its retry policy
    /// and load balancer.</summary>
    /// <param name="options">
    /// Supplies the connection timeouts. Its <see cref="EtcdClientOptions.Tls"/> must be empty.
    /// </param>
    /// <param name="configure">Changes the channels.</param>
    /// <exception cref="ArgumentException">The options name TLS files, or would send a password in plaintext.
    /// </exception>
    public GrpcTransport(EtcdClientOptions options, DotnetEtcdOptions? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (options.Tls is not { CaFile: null, CertificateFile: null, KeyFile: null, ServerName: null })
        {
            throw new ArgumentException(
                "GrpcTransport does not read EtcdClientOptions.Tls. Set DotnetEtcdOptions.ConfigureSsl instead.",
                nameof(options));
        }

        EtcdClientOptionsValidator.ThrowIfPasswordIsExposed(options);
        var channels = new GrpcChannels(NetworkOptions.From(options))
        {
            Interceptors = [.. configure?.Interceptors ?? []],
            Configure = channel =>
            {
                configure?.ConfigureSsl?.Invoke(((SocketsHttpHandler)channel.HttpHandler!).SslOptions);
                configure?.ConfigureChannel?.Invoke(channel);
            },
        };
        _transport = new NetworkTransport(channels.Open);
    }

    /// <inheritdoc/>
    public bool SingleThreaded => false;

    /// <inheritdoc/>
    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink) =>
        _transport.Open(endpoint, head, sink);

    /// <summary>Ends the calls that are open, and disposes of the channels that it has made.</summary>
    public ValueTask DisposeAsync() => _transport.DisposeAsync();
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
