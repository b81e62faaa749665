using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;
using Grpc.Net.Client.Configuration;

namespace ActorOrchestrator.Etcd.Channels.Network;

/// <summary>Makes channels that never repeat a call, and that send nothing before the server has greeted them.
/// </summary>
internal sealed class GrpcChannels(NetworkOptions options)
{
    private const int StreamWindowBytes = 1 << 20;

    /// <summary>The application's changes. With them, the handler sets up TLS and uses the system's proxy, as in any
    /// other channel of the application.</summary>
    public Action<GrpcChannelOptions>? Configure { get; init; }

    public ImmutableArray<Interceptor> Interceptors { get; init; } = [];

    public (GrpcChannel? Channel, CallInvoker Invoker) Open(GrpcLink link)
    {
        var settings = new GrpcChannelOptions
        {
            Credentials = link.Endpoint.Tls ? ChannelCredentials.SecureSsl : ChannelCredentials.Insecure,
            HttpHandler = CreateHandler(),
            DisposeHttpClient = true,
            MaxReceiveMessageSize = Math.Min(options.MaxReceiveBytes, link.MaxReceiveBytes),
            ServiceConfig = new ServiceConfig(),
            ThrowOperationCanceledOnCancellation = true,
        };
        Configure?.Invoke(settings);

        // A retry policy would repeat a write whose answer was lost.
        settings.ServiceConfig?.MethodConfigs.Clear();

        // gRPC's load balancer can stay in the state Connecting for ever if a connection breaks just after it was made.
        // A channel has one address, so it needs no balancer, and with a callback the handler connects by itself.
        settings.ServiceConfig?.LoadBalancingConfigs.Clear();
        if (InnermostOf(settings.HttpHandler) is SocketsHttpHandler sockets)
        {
            var connector = new Connector(link.Endpoint, options) { OnFailure = link.OnConnectFailed };
            bool secures = link.Endpoint.Tls && Configure is null;
            sockets.ConnectCallback ??= (context, stop) => connector.ConnectAsync(context.DnsEndPoint, secures, stop);
            sockets.PlaintextStreamFilter ??= (context, _) => ValueTask.FromResult(
                context.NegotiatedHttpVersion.Major is 2
                    ? new GreetedStream(context.PlaintextStream, connector)
                    : context.PlaintextStream);
        }

        if (link.Lane is CallLane.Streams && settings.HttpHandler is { } handler)
        {
            settings.HttpHandler = new SendOnceHandler(handler);
        }

        var channel = GrpcChannel.ForAddress($"{link.Endpoint}", settings);
        return (channel, channel.CreateCallInvoker().Intercept([.. Interceptors]));
    }

    private static HttpMessageHandler? InnermostOf(HttpMessageHandler? handler) =>
        handler is DelegatingHandler outer ? InnermostOf(outer.InnerHandler) : handler;

    private SocketsHttpHandler CreateHandler()
    {
        var handler = new SocketsHttpHandler
        {
            AllowAutoRedirect = false,
            ConnectTimeout = options.ConnectTimeout,

            // Keep-alives alone can take all the streams that a proxy allows on one connection.
            EnableMultipleHttp2Connections = true,
            InitialHttp2StreamWindowSize = StreamWindowBytes,
            KeepAlivePingDelay = options.KeepAliveInterval,
            KeepAlivePingTimeout = TimeSpan.FromSeconds(Math.Max(options.KeepAliveTimeout.TotalSeconds, 1)),
            KeepAlivePingPolicy = options.KeepAliveWithoutCalls
                ? HttpKeepAlivePingPolicy.Always
                : HttpKeepAlivePingPolicy.WithActiveRequests,
            UseCookies = false,
        };
        if (Configure is null)
        {
            handler.UseProxy = false;

            // The client has spans of its own. The handler would add one to each of them, and one to each watch.
            handler.ActivityHeadersPropagator = null;
        }

        return handler;
    }
}
