using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>A verb that asks members to do something: it shows whom, asks if it must, and can wait for the
/// effect.</summary>
internal abstract class MemberCommand : Verb
{
    private readonly Option<bool> _wait =
        Flag("--wait", "Waits until the change has taken effect, up to --timeout.");

    protected MemberCommand(string name, string what, string example)
        : base(name, what, example) => Add(_wait);

    /// <summary>Of the members, those that it is for.</summary>
    /// <param name="all">How all members are that answer.</param>
    /// <param name="arguments">What was typed.</param>
    protected abstract IEnumerable<Said<NodeStatus>> Choose(
        ImmutableArray<Said<NodeStatus>> all, ParseResult arguments);

    /// <summary>What each is asked for.</summary>
    protected abstract string PathOf(ParseResult arguments);

    /// <summary>What will change at each, if that must be confirmed; null if it is harmless.</summary>
    protected virtual string? Asks => null;

    /// <summary>Whether it is meant for a process, whichever of tasks and feeds that runs.</summary>
    protected virtual bool IsAboutProcess => false;

    /// <summary>What to say if it is for nobody.</summary>
    protected virtual CliException Nobody(ParseResult arguments) => new(Fault.NoLeader, exit: ExitCodes.Unreachable);

    /// <summary>Whether it has taken effect. Without another word it has when the member has answered.</summary>
    /// <param name="before">The member's status before the command.</param>
    /// <param name="now">How all members are that answer.</param>
    protected virtual bool HasHappened(NodeStatus before, ImmutableArray<NodeStatus> now) => true;

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        await using ClusterClient cluster = call.ConnectCluster(IsAboutProcess);
        ImmutableArray<Said<NodeStatus>> chosen =
            [.. Choose(await cluster.StatusAsync(name: null, stop), call.Arguments)];
        if (chosen.IsEmpty)
        {
            throw Nobody(call.Arguments);
        }

        if (Asks is not null || call.Settings.DryRun)
        {
            var preview = new Report(
                ["member", "change"], [.. chosen.Select(one => new Row(one.Member.Id, Asks ?? Description))]);
            if (!await call.ConfirmAsync(preview, stop))
            {
                return ExitCodes.Done;
            }
        }

        string path = PathOf(call.Arguments);
        var rows = ImmutableArray.CreateBuilder<Row>();
        foreach (Said<NodeStatus> one in chosen)
        {
            NodeAnswer answer = await cluster.DoAsync(one.Member, path, stop);
            rows.Add(new Row(one.Member.Id, answer.Outcome, answer.Text));
        }

        call.Print(new Report(["member", "outcome", new("text", IsLong: true)], rows.ToImmutable()));
        if (call.Arguments.GetValue(_wait))
        {
            await WaitAsync(call, cluster, chosen, stop);
        }

        return ExitCodes.Done;
    }

    private async Task WaitAsync(
        Call call, ClusterClient cluster, ImmutableArray<Said<NodeStatus>> chosen, CancellationToken stop)
    {
        TimeProvider time = call.Shell.Time;
        long began = time.GetTimestamp();
        while (true)
        {
            ImmutableArray<NodeStatus> now =
                [.. (await cluster.StatusAsync(name: null, stop)).Select(one => one.Value).OfType<NodeStatus>()];
            if (chosen.All(one => HasHappened(one.Value!, now)))
            {
                return;
            }

            if (time.GetElapsedTime(began) > call.Settings.Timeout)
            {
                throw new CliException("AO-CLI-9205", exit: ExitCodes.StillGoing);
            }

            await Task.Delay(Limits.EffectPause, time, stop);
        }
    }
}
