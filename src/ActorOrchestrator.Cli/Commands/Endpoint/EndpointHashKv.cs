using System.CommandLine;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Endpoint;

/// <summary><c>ao endpoint hashkv</c>.</summary>
internal sealed class EndpointHashKv : EndpointVerb
{
    private readonly Option<long> _revision = Number("--rev", "Hashes up to this revision; the latest by default.");

    public EndpointHashKv()
        : base("hashkv", "Shows the hash of all keys; consistent members have the same hash.", "ao endpoint hashkv") =>
        Add(_revision);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        long revision = call.Arguments.GetValue(_revision);
        ImmutableArray<Answer<HashKVResponse>> answers = await AskAsync(
            call, (etcd, one) => etcd.Maintenance.HashKvAsync(revision, one, stop).AsTask(), stop);
        Answer<HashKVResponse>[] answered = [.. answers.Where(answer => answer.Value is not null)];
        call.Print(new Report(
            ["endpoint", "hash", "revision", "compactRevision"],
            [
                .. answered.Select(answer => new Row(
                    answer.Endpoint.ToString(),
                    answer.Value!.Hash.ToString("x8", System.Globalization.CultureInfo.InvariantCulture),
                    answer.Value.Header.Revision,
                    answer.Value.CompactRevision)),
            ])
        {
            Document = new JsonArray([.. answered.Select(answer => new JsonObject
            {
                ["Endpoint"] = answer.Endpoint.ToString(),
                ["HashKV"] = EtcdJson.Of(answer.Value!),
            })]),
        });
        return Exit(call, answers);
    }
}
