using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary><c>ao status</c>.</summary>
internal sealed class StatusVerb : Verb
{
    public StatusVerb()
        : base("status", "Shows the status of each member.", "ao status")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster();
        ImmutableArray<Said<NodeStatus>> said = await cluster.StatusAsync(name: null, stop);
        call.Print(MemberRows.Of(said));
        return said.All(IsWell) ? ExitCodes.Done : ExitCodes.Unhealthy;
    }

    private static bool IsWell(Said<NodeStatus> said) =>
        said.Value is { } status && !status.Trees.SelectMany(tree => tree.Troubles).Any(trouble => trouble.IsFatal);
}

/// <summary>Members as rows.</summary>
internal static class MemberRows
{
    /// <summary>Those that answer, and those that do not.</summary>
    public static Report Of(ImmutableArray<Said<NodeStatus>> said) => new(
        ["member", "state", "leader", new("session", "s"), "ticks", "commits", "lag", new("troubles", IsLong: true)],
        [.. said.Select(Row)])
    {
        Document = new JsonArray([.. said.Select(Document)]),
        Note = said.Any(one => one.Value is { IsLeader: true }) ? null : "There is no leader.",
    };

    private static Row Row(Said<NodeStatus> said)
    {
        if (said.Value is not { } status)
        {
            return new Row(said.Member.Id, "silent", null, null, null, null, null, said.Fault!.Message);
        }

        string[] troubles =
            [.. status.Trees.SelectMany(tree => tree.Troubles.Select(one => $"{tree.Reactor}: {one.Reason}"))];
        return new Row(
            status.Member,
            status.IsLeader ? "leads" : status.IsEvicted ? "evicted" : $"{status.Phase}".ToLowerInvariant(),
            status.Leader?.Member,
            status.SessionRemaining,
            status.Trees.Sum(tree => tree.Ticks),
            status.Trees.Sum(tree => tree.Commits),
            status.Trees.Select(tree => tree.Lag).DefaultIfEmpty(0).Max(),
            troubles is [] ? null : string.Join("; ", troubles));
    }

    private static JsonNode? Document(Said<NodeStatus> said) => said.Value is { } status
        ? JsonSerializer.SerializeToNode(status, ApiJson.Default.NodeStatus)
        : new JsonObject { ["member"] = said.Member.Id, ["code"] = said.Fault!.Code, ["message"] = said.Fault.Message };
}
