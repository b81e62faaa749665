using System.Net.Sockets;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Grpc.Net.Client.Configuration;

namespace ActorOrchestrator.DotnetEtcd.Carrying;

/// <summary>Makes a channel for each endpoint, with dotnet-etcd's options and the times that sessions need.</summary>
internal sealed class DotnetEtcdChannels
{
    private readonly EtcdClientOptions _client;
    private readonly DotnetEtcdOptions _options;
    private readonly Interceptor[] _interceptors;

    public DotnetEtcdChannels(EtcdClientOptions client, DotnetEtcdOptions options)
    {
        ArgumentNullException.ThrowIfNull(client);
        if (client.Tls is not { CaFile: null, CertificateFile: null, KeyFile: null, ServerName: null })
        {
            throw new ArgumentException(
                "gRPC for .NET does not read EtcdClientOptions.Tls. Set DotnetEtcdOptions.ConfigureSsl instead.",
                nameof(client));
        }

        (_client, _options, _interceptors) = (client, options, [.. options.Interceptors]);
    }

    public GrpcChannel Open(EtcdEndpoint endpoint)
    {
        var channel = new GrpcChannelOptions
        {
            Credentials = endpoint.Tls ? ChannelCredentials.SecureSsl : ChannelCredentials.Insecure,
            HttpHandler = CreateHandler(),
            DisposeHttpClient = true,
            MaxReceiveMessageSize = _client.MaxReceiveBytes,
            ServiceConfig = new ServiceConfig(),
            ThrowOperationCanceledOnCancellation = true,
        };
        _options.ConfigureChannel?.Invoke(channel);

        // A retry policy would repeat a write whose answer was lost.
        channel.ServiceConfig?.MethodConfigs.Clear();

        // gRPC's load balancer can stay in the state Connecting for ever if a connection breaks just after it was made.
        // A channel has one address, so it needs no balancer, and with a callback the handler connects by itself.
        channel.ServiceConfig?.LoadBalancingConfigs.Clear();
        if (InnermostOf(channel.HttpHandler) is SocketsHttpHandler sockets)
        {
            sockets.ConnectCallback ??= ConnectAsync;
        }

        return GrpcChannel.ForAddress($"{endpoint}", channel);
    }

    public CallInvoker InvokerOf(GrpcChannel channel) => channel.CreateCallInvoker().Intercept(_interceptors);

    private SocketsHttpHandler CreateHandler()
    {
        var least = TimeSpan.FromSeconds(1);
        var handler = new SocketsHttpHandler
        {
            ConnectTimeout = _client.ConnectTimeout,

            // Keep-alives alone can take all the streams that a proxy allows on one connection.
            EnableMultipleHttp2Connections = true,
            KeepAlivePingDelay = _client.KeepAliveInterval,
            KeepAlivePingTimeout = _client.KeepAliveTimeout > least ? _client.KeepAliveTimeout : least,
            KeepAlivePingPolicy = _client.KeepAliveWithoutCalls
                ? HttpKeepAlivePingPolicy.Always
                : HttpKeepAlivePingPolicy.WithActiveRequests,
        };
        _options.ConfigureSsl?.Invoke(handler.SslOptions);
        return handler;
    }

    private static HttpMessageHandler? InnermostOf(HttpMessageHandler? handler) =>
        handler is DelegatingHandler outer ? InnermostOf(outer.InnerHandler) : handler;

    private static async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken stop)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(context.DnsEndPoint, stop).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
