using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job restart</c>.</summary>
internal sealed class JobRestart() : OneJobVerb(
    "restart", "Stops a job gracefully and starts it again from its checkpoint, without waiting for a backoff.",
    "ao job restart counters c01 --root /demo/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        JobStatus job = await FindAsync(call, etcd, jobs, stop);
        string effect = job.State is JobState.Paused
            ? $"{job.Name()} is paused, and starts when it is resumed."
            : $"{job.Name()} is asked to restart from its checkpoint.";
        if (!await call.ConfirmAsync(ReportOf(job, "preview", effect), stop))
        {
            return ExitCodes.Done;
        }

        await jobs.RestartAsync(job.Kind, job.Id, stop);
        return call.Print(ReportOf(job, "requested", effect) with { Sentence = Line(effect) });
    }
}
