using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Leader;

/// <summary><c>ao leader history</c>: who led since when, as the members that live have seen it.</summary>
internal sealed class LeaderHistory : Verb
{
    public LeaderHistory()
        : base("history", "Shows past leaders, and when each took over.", "ao leader history")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster();
        ImmutableArray<Said<ImmutableArray<NodeEvent>>> said = await cluster.AskAsync(
            await cluster.FindAsync(name: null, stop), "/events", ApiJson.Default.ImmutableArrayNodeEvent, stop);
        IEnumerable<NodeEvent> changes = said.Where(one => one.Fault is null).SelectMany(one => one.Value)
            .Where(told => told.Leader is not null);

        // Each member sees each leader a little later than the leader itself.
        return call.Print(new Report(
            ["term", "member", "since"],
            [
                .. changes.GroupBy(told => told.Leader!.Term).OrderBy(term => term.Key)
                    .Select(term => new Row(term.Key, term.First().Leader!.Member, term.Min(told => told.At))),
            ]));
    }
}
