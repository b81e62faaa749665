using ActorOrchestrator.EtcdServer.Gateway;
using ActorOrchestrator.EtcdServer.Grpc;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Abstractions;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorOrchestrator.EtcdServer.Http;

/// <summary>Takes every request from Kestrel and sends it where it belongs, without ASP.NET's pipeline.</summary>
/// <param name="options">For the exchanges.</param>
/// <param name="grpc">Serves gRPC.</param>
/// <param name="gateway">Serves JSON.</param>
/// <param name="pages">Serves the rest.</param>
/// <param name="browsers">Refuses pages that may not call the server.</param>
/// <param name="stopping">Cancelled when the server stops.</param>
internal sealed class FrontDoor(
    ListenerOptions options,
    GrpcEndpoint grpc,
    GatewayEndpoint gateway,
    Pages pages,
    BrowserRules browsers,
    CancellationToken stopping)
    : IHttpApplication<Exchange>
{
    /// <inheritdoc/>
    public Exchange CreateContext(IFeatureCollection contextFeatures)
    {
        Exchange exchange;
        if (contextFeatures is IHostContextContainer<Exchange> place)
        {
            // Kestrel uses a stream's objects again, and keeps ours with them.
            exchange = place.HostContext ??= new Exchange(options.Time, stopping);
        }
        else
        {
            exchange = new Exchange(options.Time, stopping);
        }

        exchange.Begin(contextFeatures);
        return exchange;
    }

    /// <inheritdoc/>
    public Task ProcessRequestAsync(Exchange context)
    {
        // No data is served there, so any name will do: probes and scrapers call it by all kinds of them.
        if (!options.MetricsAddresses.IsEmpty && context.Entrance.IsForMetrics)
        {
            return pages.ServeMonitorAsync(context);
        }

        string? contentType = context.Request.Headers.ContentType;
        if (GrpcHeaders.IsGrpc(contentType))
        {
            if (HttpProtocol.IsHttp2(context.Request.Protocol))
            {
                return grpc.ServeAsync(context);
            }

            return context.AnswerAsync(StatusCodes.Status400BadRequest, "gRPC requires HTTP/2\n");
        }

        if (browsers.Answers(context))
        {
            return Task.CompletedTask;
        }

        if (GatewayRoutes.IsBelow(context.Request.Path))
        {
            return gateway.ServeAsync(context);
        }

        if (ServedMethods.Find(context.Request.Path) is null)
        {
            return pages.ServeAsync(context);
        }

        return HttpMethods.IsPost(context.Request.Method)
            ? context.AnswerAsync(StatusCodes.Status415UnsupportedMediaType, "")
            : context.RefuseMethodAsync(HttpMethods.Post);
    }

    /// <inheritdoc/>
    public void DisposeContext(Exchange context, Exception? exception)
    {
        // Nothing is left: it will be used again.
    }
}
