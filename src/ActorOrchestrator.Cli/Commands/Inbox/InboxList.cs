using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Entities;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox list</c>.</summary>
internal sealed class InboxList : PagedJobVerb
{
    private readonly Option<string?> _kind = Value<string?>("--kind", "Only jobs of this kind.", "KIND");

    public InboxList()
        : base("Lists the inboxes that hold something; exits with 5 if there is a dead letter.",
            "ao inbox list --root /demo/")
    {
        Add(_kind);
        AddPageOptions();
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string? kind = call.Arguments.GetValue(_kind);
        Page? page = PageOf(call);
        int limit = (int)Math.Min(int.MaxValue, LimitOf(call));
        (List<InboxStatus> entities, int more) =
            page is null ? await jobs.ListEntityInboxesAsync(kind, limit, stop) : ([], 0);
        ImmutableArray<InboxStatus> found = page is null
            ? WorstFirst([.. await jobs.ListInboxesAsync(kind, stop), .. entities])
            : await jobs.ListInboxesPageAsync(kind, page.Size, page.After, stop);
        if (found.IsEmpty)
        {
            await RequireKindAsync(call, etcd, jobs, kind, stop);
        }

        int shown = page is null ? Math.Min(found.Length, limit) : found.Length;
        string? lastJob = found is [.., var last] ? $"{last.Kind}/{last.Id}" : null;
        call.Print(new Report(
            ["kind", "id", "deadLetters", "commands", "oldestCommand", "reminders", "nextReminder"],
            [
                .. found.Take(shown).Select(inbox => new Row(
                    inbox.Kind, inbox.Id, inbox.DeadLetters, inbox.Commands, inbox.OldestCommandAt, inbox.Reminders,
                    inbox.NextReminderAt)),
            ])
        {
            Note = page is null ? NoteOf(found.Length + more, shown) : NoteOf(page, shown, lastJob),
        });
        return found.Any(inbox => inbox.DeadLetters > 0) ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    private static ImmutableArray<InboxStatus> WorstFirst(ImmutableArray<InboxStatus> inboxes) =>
    [
        .. inboxes.OrderBy(inbox => inbox.DeadLetters == 0)
            .ThenBy(inbox => inbox.OldestCommandAt ?? DateTimeOffset.MaxValue),
    ];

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
