using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Election;

/// <summary><c>ao election observe</c>.</summary>
internal sealed class ElectionObserve : Verb
{
    private readonly Argument<string> _name = Required<string>("NAME", "The election name.");

    public ElectionObserve()
        : base("observe",
            "Shows the leader and each change of leader until Ctrl+C.", "ao election observe /demo/election") =>
        Add(_name);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        Printer.RowStream lines = call.Printer.Begin(ElectionLeader.Columns);
        await using IEtcdClient etcd = call.Connect();
        string name = call.Arguments.GetRequiredValue(_name);
        await etcd.Election.LeaderAsync(name, cancellationToken: stop);
        await using var heart = Heartbeat.Start(
            call, alive => etcd.Election.LeaderAsync(name, cancellationToken: alive).AsTask(), stop);
        await foreach (LeaderState state in etcd.Election.ObserveAsync(name, stop))
        {
            lines.Write([ElectionLeader.Row(state.Revision, state.Leader)]);
        }

        return ExitCodes.Done;
    }
}
