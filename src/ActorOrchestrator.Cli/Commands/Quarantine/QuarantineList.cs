using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Quarantine;

/// <summary><c>ao quarantine list</c>.</summary>
internal sealed class QuarantineList : Verb
{
    public QuarantineList()
        : base("list", "Shows quarantined keys and groups, and the reasons.", "ao quarantine list")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster();
        ImmutableArray<Said<ImmutableArray<NodeQuarantine>>> said = await cluster.AskAsync(
            await cluster.FindAsync(name: null, stop), "/quarantine", ApiJson.Default.ImmutableArrayNodeQuarantine,
            stop);
        if (said.All(one => one.Fault is not null))
        {
            throw new CliException(said[0].Fault!);
        }

        ImmutableArray<Row> rows =
        [
            .. from one in said
               where one.Fault is null
               from aside in one.Value
               select new Row(
                   one.Member.Id, aside.Reactor, aside.Kind, aside.Code, aside.Name, aside.Reason),
        ];
        return call.Print(new Report(
            ["member", "reactor", "kind", "code", new("name", IsLong: true), new("reason", IsLong: true)], rows)
        {
            Note = rows.IsEmpty ? "Nothing is quarantined." : null,
        });
    }
}
