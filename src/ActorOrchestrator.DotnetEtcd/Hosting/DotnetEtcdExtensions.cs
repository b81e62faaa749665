using Grpc.Core;

namespace ActorOrchestrator.DotnetEtcd;

/// <summary>Lets an orchestrator reach etcd over gRPC for .NET, see <see cref="GrpcTransport"/>.</summary>
public static class DotnetEtcdExtensions
{
    /// <summary>Uses a channel for each endpoint: like that of dotnet-etcd, but without its retry policy and load
    /// balancer.</summary>
    /// <param name="options">The orchestrator's options.</param>
    /// <param name="address">Such as <c>http://db1:2379,http://db2:2379</c>.</param>
    /// <param name="channels">What you give to dotnet-etcd's client: channel options, TLS, interceptors.</param>
    /// <param name="configure">Changes the options of the client, such as its user.</param>
    /// <exception cref="FormatException">It is not an address.</exception>
    public static OrchestratorOptions UseDotnetEtcd(
        this OrchestratorOptions options, string address, Action<DotnetEtcdOptions>? channels = null,
        Action<EtcdClientOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        var parsed = EtcdAddress.Parse(address);
        var own = new DotnetEtcdOptions();
        channels?.Invoke(own);
        return options.UseEtcd(_ => parsed, configure, client => new GrpcTransport(client, own));
    }

    /// <summary>
    /// Uses a channel that the application owns and disposes. It must not have a retry or hedging policy.
    /// </summary>
    /// <param name="options">The orchestrator's options.</param>
    /// <param name="channel">Such as a <c>GrpcChannel</c>.</param>
    /// <param name="configure">Changes the options of the client, such as its user.</param>
    public static OrchestratorOptions UseDotnetEtcd(
        this OrchestratorOptions options, ChannelBase channel, Action<EtcdClientOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(channel);
        return options.UseDotnetEtcd(channel.CreateCallInvoker(), configure);
    }

    /// <summary>Uses an invoker, such as a channel with interceptors. It must not repeat calls.</summary>
    /// <param name="options">The orchestrator's options.</param>
    /// <param name="invoker">The invoker. Error messages refer to it as the endpoint <c>grpc-channel</c>.</param>
    /// <param name="configure">Changes the options of the client, such as its user.</param>
    public static OrchestratorOptions UseDotnetEtcd(
        this OrchestratorOptions options, CallInvoker invoker, Action<EtcdClientOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(invoker);
        return options.UseEtcd(_ => EtcdAddress.Parse("grpc-channel"), configure, _ => new GrpcTransport(invoker));
    }
}
