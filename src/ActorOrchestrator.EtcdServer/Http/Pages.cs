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
    public Task ServeAsync(Exchange exchange) =>
        ServeAsync(exchange, exchange.Request.Path is "/version" || IsForMonitors(exchange.Request.Path));

    /// <summary>Serves any request to an address that has only metrics and health.</summary>
    public Task ServeMonitorAsync(Exchange exchange) => ServeAsync(exchange, IsForMonitors(exchange.Request.Path));

    private static bool IsForMonitors(string path) => path is "/metrics" || HealthPages.IsOne(path);

    private Task ServeAsync(Exchange exchange, bool isKnown)
    {
        if (!isKnown)
        {
            return exchange.AnswerAsync(StatusCodes.Status404NotFound, "404 page not found\n");
        }

        if (!HttpMethods.IsGet(exchange.Request.Method))
        {
            return exchange.RefuseMethodAsync(HttpMethods.Get);
        }

        switch (exchange.Request.Path)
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
