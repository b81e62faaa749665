using System.Text.Json;
using System.Text.Json.Nodes;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Cli.Commands.Inbox;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job show</c>.</summary>
internal sealed class JobShow() : OneJobVerb(
    "show", "Shows a job, its checkpoint and its failures; exits with 5 if it is waiting, retrying, stuck or failed.",
    "ao job show counters c01 --root /demo/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        JobStatus job = await FindAsync(call, etcd, jobs, stop);
        InboxStatus inbox = await FindInboxAsync(call, etcd, jobs, stop);
        bool isForPeople = call.Settings.Output is OutputFormat.Table;
        (Column Column, object? Value)[] facts =
        [
            ("kind", job.Kind), ("id", job.Id), ("state", Values.Word(job.State)), ("member", job.Member),
            ("since", job.Since), ("reason", Values.Some(job.Reason)), ("pinnedTo", job.PinnedTo),
            ("token", job.Member is null ? null : job.Token), ("weight", job.Weight), ("restarts", job.Restarts),
            ("lastError", job.LastError), ("failedAt", job.FailedAt), ("nextTry", job.NextTry),
            ("value", EscapedText.Of(job.Value)), ("checkpoint", EscapedText.Of(job.Checkpoint)),
            ("savedAt", job.SavedAt), ("crashes", job.Crashes > 0 ? job.Crashes : null),
            .. InboxShow.FactsOf(inbox).Where(fact => fact.Value is not 0L || !isForPeople),
        ];
        var report = Report.One([.. facts.Where(fact => fact.Value is not null || !isForPeople)]);
        FailureHistory failures = await jobs.GetFailuresAsync(job.Kind, job.Id, stop);
        JsonNode document = JsonText.Document(report);
        document["failures"] = JsonSerializer.SerializeToNode(failures, ApiJson.Default.FailureHistory);
        call.Print(report with { Document = document, Lines = [.. LinesOf(failures, call.Shell.Time.GetUtcNow())] });
        return job.NeedsAttention() ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    private static List<string> LinesOf(FailureHistory failures, DateTimeOffset now)
    {
        List<string> lines = [];
        foreach ((int index, ExceptionDetail exception) in failures.Exceptions.Index())
        {
            string[] message = $"{exception.Message}".ReplaceLineEndings("\n").Split('\n');
            lines.AddRange("", $"{(index == 0 ? "" : "Inner exception: ")}{exception.Type}: {message[0]}");
            lines.AddRange(message[1..].Select(line => $"  {line}"));
            lines.AddRange($"{exception.StackTrace}".Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
        }

        if (!failures.Attempts.IsEmpty)
        {
            lines.AddRange("", "Recent failed attempts:");
            lines.AddRange(failures.Attempts.Select(
                attempt => $"  {Values.ForPeople(attempt.At, now)} on {attempt.Member}: {attempt.Error}"));
        }

        return lines;
    }
}
