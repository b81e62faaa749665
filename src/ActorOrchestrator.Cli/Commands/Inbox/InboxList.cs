using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox list</c>.</summary>
internal sealed class InboxList : JobVerb
{
    private readonly Option<string?> _kind = Value<string?>("--kind", "Only jobs of this kind.", "KIND");
    private readonly Option<long> _limit = LimitOption();

    public InboxList()
        : base("list", "Lists the inboxes that hold something; exits with 5 if there is a dead letter.",
            "ao inbox list --root /demo/")
    {
        Add(_kind);
        Add(_limit);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string? kind = call.Arguments.GetValue(_kind);
        ImmutableArray<InboxStatus> found = await jobs.ListInboxesAsync(kind, stop);
        if (found.IsEmpty)
        {
            await ListJobsAsync(call, etcd, jobs, kind, stop); // It refuses a misspelt root or kind.
        }

        int shown = (int)Math.Min(found.Length, LimitOf(call, _limit));
        IEnumerable<InboxStatus> worstFirst = found.OrderBy(inbox => inbox.DeadLetters == 0)
            .ThenBy(inbox => inbox.OldestCommandAt ?? DateTimeOffset.MaxValue);
        call.Print(new Report(
            ["kind", "id", "deadLetters", "commands", "oldestCommand", "reminders", "nextReminder"],
            [
                .. worstFirst.Take(shown).Select(inbox => new Row(
                    inbox.Kind, inbox.Id, inbox.DeadLetters, inbox.Commands, inbox.OldestCommandAt, inbox.Reminders,
                    inbox.NextReminderAt)),
            ])
        {
            Note = NoteOf(found.Length, shown),
        });
        return found.Any(inbox => inbox.DeadLetters > 0) ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    private static string? NoteOf(int found, int shown)
    {
        if (found == 0)
        {
            return "All inboxes are empty.";
        }

        return shown < found
            ? FormattableString.Invariant($"Shown: the first {shown:N0} of {found:N0}. Add --limit 0 for all.")
            : null;
    }
}
