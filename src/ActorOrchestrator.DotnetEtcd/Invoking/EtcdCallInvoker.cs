using System.Collections.Frozen;
using ActorOrchestrator.DotnetEtcd.Invoking;
using ActorOrchestrator.Etcd.Channels.Network;
using Grpc.Core;
using CallOptions = Grpc.Core.CallOptions;

namespace ActorOrchestrator.DotnetEtcd;

/// <summary>Lets dotnet-etcd, or any generated client of etcd, use a transport of ActorOrchestrator: its connection to
/// an endpoint, or an embedded server without a socket.</summary>
/// <remarks>It talks to one endpoint, and never repeats a call. Of the headers it passes on the auth token and
/// <c>hasleader</c>; answers have none. Failures are <see cref="RpcException"/>. Thread-safe.</remarks>
/// <example><code>using var etcd = new dotnet_etcd.EtcdClient(new EtcdCallInvoker(server.OpenTransport()));</code>
/// </example>
public sealed class EtcdCallInvoker : CallInvoker, IAsyncDisposable
{
    private static readonly FrozenDictionary<string, EtcdMethod> Methods =
        EtcdMethods.All.ToFrozenDictionary(method => method.Path, StringComparer.Ordinal);

    private readonly IEtcdTransport _transport;
    private readonly EtcdEndpoint _endpoint;

    /// <summary>Calls over a transport.</summary>
    /// <param name="transport">The invoker takes ownership of the transport and disposes it.</param>
    /// <param name="endpoint">The endpoint to call. An embedded server's transport needs none.</param>
    public EtcdCallInvoker(IEtcdTransport transport, EtcdEndpoint? endpoint = null)
    {
        ArgumentNullException.ThrowIfNull(transport);
        _transport = transport;
        _endpoint = endpoint ?? new EtcdEndpoint("127.0.0.1", EtcdEndpoint.DefaultPort, Tls: false);
    }

    /// <summary>Calls over ActorOrchestrator's own connection. Nothing is sent before the first call.</summary>
    /// <param name="endpoint">Such as <c>http://127.0.0.1:2379</c>.</param>
    /// <param name="configure">Changes TLS and the connection timeouts; other options have no effect.</param>
    /// <exception cref="FormatException">It is not one endpoint.</exception>
    /// <exception cref="EtcdOptionsException">The options are invalid.</exception>
    public static EtcdCallInvoker Connect(string endpoint, Action<EtcdClientOptions>? configure = null)
    {
        var server = EtcdEndpoint.Parse(endpoint);
        var options = new EtcdClientOptions { Endpoints = { server } };
        configure?.Invoke(options);
        EtcdClientOptionsValidator.ThrowIfWrong(options);
        return new EtcdCallInvoker(new NetworkTransport(options), server);
    }

    /// <inheritdoc/>
    public override TResponse BlockingUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        using AsyncUnaryCall<TResponse> call = AsyncUnaryCall(method, host, options, request);
        return call.ResponseAsync.GetAwaiter().GetResult();
    }

    /// <inheritdoc/>
    public override AsyncUnaryCall<TResponse> AsyncUnaryCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        InvokedCall<TRequest, TResponse> call = Open(method, options);
        call.Send(request, last: true);
        return new(call.OnlyAsync(), NoHeaders(), () => call.Status, () => [], call.Dispose);
    }

    /// <inheritdoc/>
    public override AsyncServerStreamingCall<TResponse> AsyncServerStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options, TRequest request)
    {
        InvokedCall<TRequest, TResponse> call = Open(method, options);
        call.Send(request, last: true);
        return new(call, NoHeaders(), () => call.Status, () => [], call.Dispose);
    }

    /// <inheritdoc/>
    public override AsyncDuplexStreamingCall<TRequest, TResponse> AsyncDuplexStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options)
    {
        InvokedCall<TRequest, TResponse> call = Open(method, options);
        return new(call, call, NoHeaders(), () => call.Status, () => [], call.Dispose);
    }

    /// <summary>etcd has no such method.</summary>
    /// <exception cref="RpcException">Always, as Unimplemented.</exception>
    public override AsyncClientStreamingCall<TRequest, TResponse> AsyncClientStreamingCall<TRequest, TResponse>(
        Method<TRequest, TResponse> method, string? host, CallOptions options) => throw Unknown(method);

    /// <summary>Disposes of the transport, which ends the calls that are open.</summary>
    public ValueTask DisposeAsync() => _transport.DisposeAsync();

    private static Task<Metadata> NoHeaders() => Task.FromResult(Metadata.Empty);

    private static RpcException Unknown(IMethod method) =>
        new(new Status(StatusCode.Unimplemented, $"{method.FullName} is not a method of etcd."));

    private InvokedCall<TRequest, TResponse> Open<TRequest, TResponse>(
        Method<TRequest, TResponse> method, CallOptions options)
    {
        ArgumentNullException.ThrowIfNull(method);
        EtcdMethod known = Methods.GetValueOrDefault(method.FullName) ?? throw Unknown(method);
        TimeSpan left = (options.Deadline ?? DateTime.MaxValue) - EtcdDefaults.Clock.GetUtcNow().UtcDateTime;
        var head = new CallHead(
            known,
            options.Headers?.GetValue(GrpcHeaders.Token) ?? options.Headers?.GetValue(GrpcHeaders.Authorization),
            options.Headers?.GetValue(GrpcHeaders.RequireLeader) is GrpcHeaders.RequireLeaderTrue,
            left.TotalMilliseconds >= int.MaxValue ? Timeout.InfiniteTimeSpan
                : left > TimeSpan.Zero ? left : TimeSpan.Zero,
            known.ResponseStreams ? CallLane.Streams : CallLane.Calls,
            ReadsSlowly: known.ResponseStreams,
            int.MaxValue);
        return new InvokedCall<TRequest, TResponse>(
            method.ResponseMarshaller, sink => _transport.Open(_endpoint, head, sink), head.Timeout,
            options.CancellationToken);
    }
}
