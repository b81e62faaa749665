using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Reading;

namespace ActorOrchestrator.Cli.Commands.Member;

/// <summary><c>ao member forget</c>.</summary>
internal sealed class MemberForget : Verb
{
    private readonly Argument<string> _member = Required<string>("MEMBER", "The member.");

    public MemberForget()
        : base("forget", "Clears the alert for a member that stopped unexpectedly.", "ao member forget n4") =>
        Add(_member);

    /// <inheritdoc/>
    public override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string name = call.Arguments.GetRequiredValue(_member);
        await using ClusterClient cluster = call.ConnectCluster(withCaptures: true);
        Dashboard.Views.Look look = await cluster.LookAsync(stop);
        if (look.Members.Failure is { } failure)
        {
            throw new CliException(failure.Code, failure.Text, exit: ExitCodes.Unreachable);
        }

        LostMember[] lost = [.. look.Lost.Where(one => one.Member.Equals(name, StringComparison.Ordinal))];
        if (lost is [])
        {
            throw CliException.Usage("AO-CLI-9204", $"There is no lost member {name}.", "`ao status` lists them.");
        }

        foreach (LostMember one in call.Settings.DryRun ? [] : lost)
        {
            bool isOwnRoot = one.Root.Equals(cluster.Subject.Root.Text, StringComparison.Ordinal);
            Subject subject = isOwnRoot ? cluster.Subject : cluster.Subject.Companion!;
            await subject.Roster.RemoveAsync(name, stop);
        }

        return call.Print(new Report(["member", "root"], [.. lost.Select(one => new Row(one.Member, one.Root))])
        {
            Sentence = call.Settings.DryRun ? $"To do: forget {name}." : $"{name} is forgotten.",
        });
    }
}
