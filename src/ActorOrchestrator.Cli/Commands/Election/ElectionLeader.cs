using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Election;

/// <summary><c>ao election leader</c>.</summary>
internal sealed class ElectionLeader : Verb
{
    private readonly Argument<string> _name = Required<string>("NAME", "The election name.");

    public ElectionLeader()
        : base("leader", "Shows the current leader.", "ao election leader /demo/election") => Add(_name);

    /// <summary>Columns of a leader.</summary>
    public static ImmutableArray<Column> Columns { get; } = ["revision", "leader", "key", "lease"];

    /// <summary>A leader as a row, or that there is none.</summary>
    public static Row Row(long revision, KeyValue? leader) => leader is null
        ? new Row(revision, null, null, null)
        : new Row(revision, Escapes.Of(leader.Value), Escapes.Of(leader.Key), LeaseIds.Text(leader.Lease));

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_name);
        await using IEtcdClient etcd = call.Connect();
        KeyValue? leader = await etcd.Election.LeaderAsync(name, cancellationToken: stop);
        return call.Print(new Report(Columns, leader is null ? [] : [Row(leader.ModRevision, leader)])
        {
            Note = leader is null ? $"Election {UserText.Escape(name)} has no leader." : null,
        });
    }
}
