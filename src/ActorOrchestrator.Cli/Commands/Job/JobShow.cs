using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job show</c>.</summary>
internal sealed class JobShow() : OneJobVerb(
    "show", "Shows a job with its value and checkpoint; exits with 5 if it waits, retries, is stuck or has failed.",
    "ao job show counters c01 --root /demo/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        JobStatus job = await FindAsync(call, etcd, jobs, stop);
        (Column Column, object? Value)[] facts =
        [
            ("kind", job.Kind), ("id", job.Id), ("state", Values.Word(job.State)), ("member", job.Member),
            ("since", job.Since), ("reason", Values.Some(job.Reason)), ("pinnedTo", job.PinnedTo),
            ("token", job.Member is null ? null : job.Token), ("weight", job.Weight), ("restarts", job.Restarts),
            ("lastError", job.LastError), ("failedAt", job.FailedAt), ("nextTry", job.NextTry), ("value", job.Value),
            ("checkpoint", job.Checkpoint), ("savedAt", job.SavedAt), ("crashes", job.Crashes > 0 ? job.Crashes : null),
        ];
        bool isForPeople = call.Settings.Output is OutputFormat.Table;
        call.Print(Report.One([.. facts.Where(fact => fact.Value is not null || !isForPeople)]));
        return job.NeedsAttention() ? ExitCodes.Unhealthy : ExitCodes.Done;
    }
}
