using System.Text.Json.Nodes;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox show</c>.</summary>
internal sealed class InboxShow() : OneJobVerb(
    "show", "Shows a job's dead letters, commands and reminders; exits with 5 if there is a dead letter.",
    "ao inbox show counters/c01 --root /demo/")
{
    // Up to 150 messages of 64 KiB each would fill a terminal.
    private const int MaxBodyLength = 500;

    private static readonly ImmutableArray<Column> Columns =
    [
        "key", "state", "type", "id", "name", "storedAt", "dueAt", "attempts", "retryAt", "lastError", "body",
        "runningSince",
    ];

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        InboxStatus inbox = await FindInboxAsync(call, etcd, jobs, stop);
        bool isTable = call.Settings.Output is OutputFormat.Table;
        ImmutableArray<Row> rows =
            [.. inbox.Entries.DeadLettersFirst().Select(entry => RowOf(isTable ? Shortened(entry) : entry))];
        if (isTable)
        {
            // A block for each entry: a table would wrap the key, which is there to be copied.
            foreach ((Row row, InboxEntry stored) in rows.Zip(inbox.Entries.DeadLettersFirst()))
            {
                var entry = Report.One([.. Columns.Zip(row.Values).Where(fact => fact.Second is not (null or 0))]);
                string[] stackTrace = stored.StackTrace?.ReplaceLineEndings("\n").Split('\n') ?? [];
                call.Print(entry with { Lines = [.. stackTrace, ""] });
            }

            call.Progress(Line(SummaryOf(inbox)));
        }
        else
        {
            var entries = new Report(Columns, rows);
            JsonNode document =
                JsonText.Document(Report.One([("kind", inbox.Kind), ("id", inbox.Id), .. FactsOf(inbox)]));
            document["entries"] = JsonText.Document(entries);
            call.Print(entries with { Document = document });
        }

        return inbox.DeadLetters > 0 ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    /// <summary>How much an inbox holds.</summary>
    public static (Column Column, object? Value)[] FactsOf(InboxStatus inbox) =>
    [
        ("deadLetters", inbox.DeadLetters), ("commands", inbox.Commands), ("oldestCommand", inbox.OldestCommandAt),
        ("reminders", inbox.Reminders), ("nextReminder", inbox.NextReminderAt),
    ];

    public static string CountsOf(InboxStatus inbox) =>
        $"{ListText.CountOf(inbox.DeadLetters, "dead letter")}, {ListText.CountOf(inbox.Commands, "command")} "
        + $"and {ListText.CountOf(inbox.Reminders, "reminder")}";

    private static InboxEntry Shortened(InboxEntry entry)
    {
        string body = JsonText.Unescaped(entry.Body);
        return body.Length > MaxBodyLength
            ? entry with { Body = $"{ExceptionChain.Truncate(body, MaxBodyLength)} (-o json prints all)" }
            : entry;
    }

    private static Row RowOf(InboxEntry entry) => new(
        entry.Key, new StateWord(WordOf(entry.State), Values.Word(entry.State)), entry.Type, entry.Id, entry.Name,
        entry.StoredAt, entry.DueAt, entry.Attempts, entry.RetryAt == DateTimeOffset.MaxValue ? null : entry.RetryAt,
        entry.LastError, EscapedText.Of(entry.Body), entry.RunningSince);

    private static string WordOf(InboxEntryState state) =>
        state is InboxEntryState.DeadLetter ? "dead letter" : Values.Word(state);

    private static string SummaryOf(InboxStatus inbox)
    {
        string summary = $"{inbox.Kind}/{inbox.Id} has {CountsOf(inbox)}.";
        bool isComplete = inbox.Entries.Length >= inbox.DeadLetters + inbox.Commands + inbox.Reminders;
        return isComplete ? summary : $"{summary} Shown: the first 50 of each.";
    }
}
