using ActorOrchestrator.Cli.Commands.Inbox;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job delete</c>: the only way to remove a job whose kind no program has any more.</summary>
internal sealed class JobDelete : OneJobVerb
{
    public JobDelete()
        : base("delete", "Stops a job, and removes it with its checkpoint and its inbox.",
            "ao job delete counters c01 --root /demo/")
    {
        Aliases.Add("remove");
        Add(Flag("--wait", "Changes nothing: this command always waits until the job is gone, up to --timeout."));
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        JobStatus job = await FindAsync(call, etcd, jobs, stop);
        string effect = $"{job.Name()} is stopped, and its value, checkpoint and inbox are removed permanently.";
        InboxStatus? inbox = await jobs.GetInboxAsync(job.Kind, job.Id, stop);
        InboxStatus? shown;
        do
        {
            shown = inbox;
            if (!await call.ConfirmAsync(ReportOf(job, "preview", effect + Describe(shown, "has")), stop))
            {
                return ExitCodes.Done;
            }

            // More may have arrived while the operator was being asked.
            inbox = await jobs.GetInboxAsync(job.Kind, job.Id, stop);
        }
        while (!call.Settings.Yes && SizeOf(inbox) > SizeOf(shown));

        try
        {
            await jobs.DeleteAsync(job.Kind, job.Id, call.Shell.Time, call.Settings.Timeout, stop);
        }
        catch (JobException held) when (held is { IsOutcomeUnknown: true, InnerException: not EtcdException })
        {
            throw new CliException(
                "AO-CLI-9205", $"The deletion is stored, and {job.Name()} has not ended yet.",
                "Run `ao job show`, or wait longer with --timeout.", ExitCodes.StillGoing);
        }

        string done = $"{job.Name()} is deleted.{Describe(inbox, "had")}";
        return call.Print(ReportOf(job, "done", done) with { Sentence = Line(done) });
    }

    private static long SizeOf(InboxStatus? inbox) =>
        inbox is null ? 0 : inbox.DeadLetters + inbox.Commands + inbox.Reminders;

    private static string Describe(InboxStatus? inbox, string verb) =>
        inbox is { Entries.IsEmpty: false } ? $" Its inbox {verb} {InboxShow.CountsOf(inbox)}." : "";
}
