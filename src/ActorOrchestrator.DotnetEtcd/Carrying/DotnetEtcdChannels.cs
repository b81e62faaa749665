using dotnet_etcd;
using Grpc.Core;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;

namespace ActorOrchestrator.DotnetEtcd.Carrying;

/// <summary>Makes channels by dotnet-etcd's factory, with the times that sessions need.</summary>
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

    public GrpcChannel Open(EtcdEndpoint endpoint) => new GrpcChannelFactory().CreateChannel(
        $"{endpoint}",
        endpoint.Port,
        endpoint.Host,
        endpoint.Tls ? ChannelCredentials.SecureSsl : ChannelCredentials.Insecure,
        Configure,
        _options.ConfigureSsl);

    public CallInvoker InvokerOf(GrpcChannel channel) => channel.CreateCallInvoker().Intercept(_interceptors);

    private void Configure(GrpcChannelOptions channel)
    {
        channel.MaxReceiveMessageSize = _client.MaxReceiveBytes;
        (channel.InitialReconnectBackoff, channel.MaxReconnectBackoff) = (Limits.ReconnectFirst, Limits.ReconnectLast);
        if (channel.HttpHandler is SocketsHttpHandler handler)
        {
            var least = TimeSpan.FromSeconds(1);
            handler.ConnectTimeout = _client.ConnectTimeout;
            handler.KeepAlivePingDelay = _client.KeepAliveInterval;
            handler.KeepAlivePingTimeout = _client.KeepAliveTimeout > least ? _client.KeepAliveTimeout : least;
            handler.KeepAlivePingPolicy = _client.KeepAliveWithoutCalls
                ? HttpKeepAlivePingPolicy.Always
                : HttpKeepAlivePingPolicy.WithActiveRequests;
        }

        _options.ConfigureChannel?.Invoke(channel);

        // dotnet-etcd repeats every call that ends as Unavailable, also a write whose answer was lost.
        channel.ServiceConfig?.MethodConfigs.Clear();
    }
}
