using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Tests.Http;
using ActorOrchestrator.Testing.Virtual;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Tests.Grpc;

/// <summary>
/// Goal: a write that comes while the server stops can be sent to another member without doubt.
/// Method: a request by hand, since a real one would have to hit the moment.
/// </summary>
public sealed class StoppingEndpointTests : IHttpResetFeature
{
    private int? _reset;

    [Fact]
    public async Task A_call_that_comes_too_late_is_refused_as_a_stream_that_was_not_processed()
    {
        var stopping = new CancellationToken(canceled: true);
        var services = new FakeServices();
        var metrics = new ServerMetrics();
        var endpoint = new GrpcEndpoint(services, metrics, 100, new CallLedger(metrics, NullLogger.Instance), stopping);
        var features = new FeatureCollection();
        features.Set<IHttpRequestFeature>(new HttpRequestFeature { Method = "POST", Path = EtcdMethods.Put.Path });
        features.Set<IHttpResponseFeature>(new HttpResponseFeature());
        features.Set<IHttpResetFeature>(this);
        var exchange = new Exchange(new VirtualTime(), stopping);
        exchange.Begin(features);

        await endpoint.ServeAsync(exchange);

        Assert.Equal((7, 0), (_reset, services.Calls));
    }

    void IHttpResetFeature.Reset(int errorCode) => _reset = errorCode;
}
