using System.CommandLine;
using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Inbox;

/// <summary><c>ao inbox cancel</c>.</summary>
internal sealed class InboxCancel : OneJobVerb
{
    private readonly Argument<string?> _name = Optional<string?>("NAME", "The name of the reminder.");

    public InboxCancel()
        : base("cancel", "Cancels a reminder of a job.", "ao inbox cancel counters/c01 fee --root /demo/") =>
        Add(_name);

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string name = ValueAfterJob(call.Arguments, _name) ?? throw Usage("NAME is missing.");
        JobStatus job = await FindAsync(call, etcd, jobs, stop);
        string subject = $"The reminder {name} of {job.Kind}/{job.Id}";
        if (!await call.ConfirmAsync(ReportOf(job, "preview", $"{subject} will be cancelled."), stop))
        {
            return ExitCodes.Done;
        }

        if (!await jobs.CancelReminderAsync(job.Kind, job.Id, name, stop))
        {
            throw new CliException(Unknown, Line($"{subject} does not exist."), "Run `ao inbox show` for the names.");
        }

        string done = $"{subject} is cancelled.";
        return call.Print(ReportOf(job, "done", done) with { Sentence = Line(done) });
    }
}
