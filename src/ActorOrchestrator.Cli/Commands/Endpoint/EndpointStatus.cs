using System.Globalization;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Endpoint;

/// <summary><c>ao endpoint status</c>.</summary>
internal sealed class EndpointStatus : EndpointVerb
{
    public EndpointStatus()
        : base("status", "Shows version, size and Raft state of each endpoint.", "ao endpoint status")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        ImmutableArray<Answer<StatusResponse>> answers = await AskAsync(
            call, (etcd, one) => etcd.Maintenance.StatusAsync(one, stop).AsTask(), stop);
        Answer<StatusResponse>[] answered = [.. answers.Where(answer => answer.Value is not null)];
        call.Print(new Report(
            [
                "endpoint", "role", new("dbSize", "bytes"), "revision", "version", "raftTerm", "raftIndex",
                "raftAppliedIndex", "memberId", "errors",
            ],
            [.. answered.Select(answer => Row(answer.Endpoint, answer.Value!))])
        {
            Document = new JsonArray([.. answered.Select(answer => new JsonObject
            {
                ["Endpoint"] = answer.Endpoint.ToString(),
                ["Status"] = EtcdJson.Of(answer.Value!),
            })]),
        });
        return Exit(call, answers);
    }

    private static Row Row(EtcdEndpoint endpoint, StatusResponse status) => new(
        endpoint.ToString(),
        status.IsLearner ? "learner" : status.Leader == status.Header.MemberId ? "leader" : "follower",
        status.DbSize,
        status.Header.Revision,
        status.Version,
        status.RaftTerm,
        status.RaftIndex,
        status.RaftAppliedIndex,
        status.Header.MemberId.ToString("x16", CultureInfo.InvariantCulture),
        status.Errors.Count == 0 ? null : string.Join("; ", status.Errors));
}
