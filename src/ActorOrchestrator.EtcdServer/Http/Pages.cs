using Microsoft.AspNetCore.Http;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>What is read with a browser or by a monitor: <c>/version</c>, <c>/metrics</c> and the checks of health.
/// </summary>
internal sealed class Pages(HealthPages health, IServerState state, string version)
{
    private const string Json = "application/json";
    private const string PrometheusText = "text/plain; version=0.0.4; charset=utf-8";

    private readonly string _versionPage =
        $$"""{"etcdserver":"{{version}}","etcdcluster":"{{EtcdVersion.MinorOf(version)}}","""
        + $"\"storage\":\"{EtcdVersion.MinorOf(version)}\"}}";

    /// <summary>Serves a request whose path is none of gRPC and none of the gateway.</summary>
    public Task ServeAsync(Exchange exchange)
    {
        string path = exchange.Request.Path;
        bool isKnown = path is "/version" or "/metrics" || HealthPages.IsOne(path);
        if (!isKnown)
        {
            return exchange.AnswerAsync(StatusCodes.Status404NotFound, "404 page not found\n");
        }

        if (!HttpMethods.IsGet(exchange.Request.Method))
        {
            return exchange.RefuseMethodAsync(HttpMethods.Get);
        }

        switch (path)
        {
            case "/version":
                return exchange.AnswerAsync(StatusCodes.Status200OK, _versionPage, Json);
            case "/metrics":
                state.Refresh();
                return exchange.AnswerAsync(
                    StatusCodes.Status200OK, MetricsText.Write(state.Metrics, version), PrometheusText);
            default:
                return health.ServeAsync(exchange);
        }
    }
}
