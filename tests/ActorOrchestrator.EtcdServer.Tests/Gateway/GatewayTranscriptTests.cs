using System.IO.Pipelines;
using System.Text;
using System.Text.RegularExpressions;
using ActorOrchestrator.EtcdServer.Gateway;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.EtcdServer.Tests.Http;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Testing.Model;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.EtcdServer.Tests.Gateway;

/// <summary>
/// Goal: S28: each path of the gateway with a good and a bad request answers as etcd's does: status and JSON.
/// Method: a transcript on the model of etcd, without a socket and in virtual time. A stream is left after a second.
/// </summary>
public sealed partial class GatewayTranscriptTests
{
    private readonly ModelEtcd _model = new();
    private readonly GatewayEndpoint _gateway;

    public GatewayTranscriptTests() => _gateway = new GatewayEndpoint(
        new ModelServices(_model),
        maxMessageBytes: 2_097_152,
        new CallLedger(new ServerMetrics(), NullLogger.Instance),
        CancellationToken.None);

    [Fact]
    public void S28_Every_path_answers_as_etcd_does()
    {
        var paths = new HashSet<string>(GatewayRoutes.All, StringComparer.Ordinal);
        Transcript.Run("gateway.txt", words =>
        {
            paths.Remove(words[1].Replace("/v3/", "", StringComparison.Ordinal));
            return Serve(words[0], words[1], string.Join(' ', words[2..]));
        });

        Assert.Empty(paths);
    }

    // Ids are random in etcd, and snapshots are long.
    [GeneratedRegex(
        "(?<id>cluster_id|member_id|leader|memberID)\":\"\\d+\"|(?<blob>blob)\":\"[^\"]+\"")]
    private static partial Regex Ids();

    private string Serve(string method, string path, string body)
    {
        var output = new MemoryStream();
        var gone = new CancellationTokenSource();
        var features = new FeatureCollection();
        features.Set<IHttpRequestFeature>(new HttpRequestFeature { Method = method, Path = path });
        features.Set<IHttpResponseFeature>(new HttpResponseFeature());
        features.Set<IHttpResponseBodyFeature>(new StreamResponseBodyFeature(output));
        features.Set<IHttpRequestLifetimeFeature>(new HttpRequestLifetimeFeature { RequestAborted = gone.Token });
        features.Set<IRequestBodyPipeFeature>(new Body(PipeReader.Create(new(Encoding.UTF8.GetBytes(body)))));
        var exchange = new Exchange(_model.Time, CancellationToken.None);
        exchange.Begin(features);

        _model.Time.Run(async () =>
        {
            Task serving = _gateway.ServeAsync(exchange);
            using ITimer leaving = _model.Time.CreateTimer(
                _ => gone.Cancel(), null, TimeSpan.FromSeconds(1), Timeout.InfiniteTimeSpan);
            await serving;
            await exchange.Output.FlushAsync(CancellationToken.None);
        });

        string text = Ids().Replace(Encoding.UTF8.GetString(output.ToArray()), "${id}${blob}\":\"…\"").TrimEnd();
        return $"{exchange.Response.StatusCode} {exchange.Response.Headers.ContentType}\n{text}";
    }

    private sealed record Body(PipeReader Reader) : IRequestBodyPipeFeature;
}
