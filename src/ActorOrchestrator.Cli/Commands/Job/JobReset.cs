using System.CommandLine;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job reset</c>.</summary>
internal sealed class JobReset : JobChangeVerb
{
    private readonly Option<string?> _checkpoint = Value<string?>(
        "--checkpoint", "The new checkpoint, as ao job show prints it. Without it, the checkpoint is deleted.", "TEXT");

    public JobReset()
        : base("reset", "Stops a job, deletes or replaces its checkpoint, and lets it continue from there.",
            "ao job reset counters c01 --checkpoint 100 --root /demo/") => Add(_checkpoint);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string? checkpoint = call.Arguments.GetValue(_checkpoint);
        JobStatus job = await FindAsync(call, etcd, jobs, stop);

        // The old checkpoint is printed, so that a mistake can be undone.
        string change = $"from {job.Checkpoint ?? "none"} to {checkpoint ?? "none"}";
        string effect = $"{job.Name()} is stopped, and its checkpoint changes {change}.";
        if (!await call.ConfirmAsync(ReportOf(job, "preview", effect), stop))
        {
            return ExitCodes.Done;
        }

        await jobs.ResetAsync(job.Kind, job.Id, checkpoint, call.Shell.Time, call.Settings.Timeout, stop);
        bool staysStopped = job.State is JobState.Paused or JobState.Finished or JobState.Failed;
        string done = $"The checkpoint of {job.Name()} has changed {change}."
            + (staysStopped ? " The job runs when it is resumed." : "");
        return await FinishAsync(call, etcd, jobs, new JobChange(job, JobOrder.Reset, null), ("done", done), stop);
    }
}
