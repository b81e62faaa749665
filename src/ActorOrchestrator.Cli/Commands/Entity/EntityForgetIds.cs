using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using static System.FormattableString;

namespace ActorOrchestrator.Cli.Commands.Entity;

/// <summary><c>ao entity forget-ids</c>.</summary>
internal sealed class EntityForgetIds : JobVerb
{
    private readonly Argument<string> _kind = Required<string>("KIND", "The kind, as in AddEntities.");
    private readonly Option<string> _olderThan =
        Value<string>("--older-than", "Ids that are younger than this are kept, such as 6h. Required.", "DURATION");

    public EntityForgetIds()
        : base("forget-ids", "Forgets the ids of old commands, to free etcd and the memory of the hosts.",
            "ao entity forget-ids accounts --older-than 6h --root /bank/")
    {
        Add(_kind);
        Add(_olderThan);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string kind = call.Arguments.GetRequiredValue(_kind);
        string typedAge = call.Arguments.GetValue(_olderThan)
            ?? throw CliException.Usage("AO-CLI-9003", "--older-than is missing.", $"For example `{Example}`.");
        TimeSpan age = ReadDuration(typedAge);
        var client = new OldIdsClient(jobs, await FindEntitiesAsync(call, etcd, jobs, kind, stop));
        OldIds ids = await client.FindAsync(call.Shell.Time.GetUtcNow(), age, stop);
        if (ids.Count == 0)
        {
            return Print("unchanged", $"{kind} has no ids older than {typedAge} that can be forgotten.");
        }

        string which = Invariant($"{ids.Count:N0} ids of {kind} ({IdSize.Text(ids.StoredBytes)})");
        string preview = $"{which} are older than {typedAge}, and will be forgotten. A command that is repeated with "
            + "one of them is then applied again. Their partitions restart.";
        if (!await call.ConfirmAsync(ReportOf("preview", preview), stop))
        {
            return ExitCodes.Done;
        }

        await client.ForgetAsync(ids, stop);
        return Print("done", $"{which} are forgotten. To free their space now, run `ao store reclaim --cluster`.");

        int Print(string outcome, string text) =>
            call.Print(ReportOf(outcome, text) with { Sentence = text + KeptText(ids) });

        Report ReportOf(string outcome, string text) => Report.One(
            ("kind", kind), ("ids", ids.Count), ("bytes", ids.StoredBytes), ("kept", ids.KeptWithReplies),
            ("outcome", outcome), ("text", text + KeptText(ids)));
    }

    private static string KeptText(OldIds ids)
    {
        if (ids.KeptWithReplies == 0)
        {
            return "";
        }

        var until = DateTimeOffset.FromUnixTimeSeconds(ids.KeptUntil);
        return Invariant($" About {ids.KeptWithReplies:N0} ids that have replies are kept, the last until {until:u}.");
    }
}
