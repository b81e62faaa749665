using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Member;

/// <summary><c>ao member list</c>: also those that do not answer.</summary>
internal sealed class MemberList : Verb
{
    public MemberList()
        : base("list", "Shows the members that are registered in etcd.", "ao member list")
    {
    }

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster(withCaptures: true);
        ImmutableArray<MemberInfo> members = await cluster.FindAsync(name: null, stop);
        string[] lost =
            [.. (await cluster.LookAsync(stop)).Lost.Select(one => one.Member).Distinct(StringComparer.Ordinal)];
        return call.Print(new Report(
            ["member", "address", "started", "version", "incarnation", "root"],
            [
                .. members.Select(member => new Row(
                    member.Id, member.Address, member.StartedAt, member.Version, member.Incarnation,
                    cluster.RootOf(member).Text)),
            ])
        {
            Note = lost is [] ? null : $"Stopped unexpectedly: {string.Join(", ", lost)}.",
        });
    }
}
