using System.CommandLine;
using ActorOrchestrator.Dashboard.Api;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary>A verb that changes one job. It asks first if that stops the job, and can wait until the job follows.
/// </summary>
internal abstract class JobCommand(string name, string what, string example) : JobChangeVerb(name, what, example)
{
    /// <summary>What was typed; the member is that of a move.</summary>
    protected abstract (JobOrder Order, string? Member) OrderOf(ParseResult arguments);

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(
        Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        (JobOrder order, string? member) = OrderOf(call.Arguments);
        JobStatus job = await FindAsync(call, etcd, jobs, stop);
        if (member is not null && await JobChange.RefuseMoveAsync(jobs, job, member, stop) is { } why)
        {
            throw new CliException(Unknown, why, "Name a member that runs this kind, and has the job's labels.");
        }

        var change = new JobChange(job, order, member);
        bool asks = order is JobOrder.Pause or JobOrder.Move or JobOrder.Restart || call.Settings.DryRun;
        if (asks && !await call.ConfirmAsync(ReportOf(job, "preview", change.Effect), stop))
        {
            return ExitCodes.Done;
        }

        await change.SendAsync(jobs, call.Shell.Time, call.Settings.Timeout, stop);
        return await FinishAsync(call, etcd, jobs, change, ("requested", change.Effect), stop);
    }
}

/// <summary><c>ao job pause</c>.</summary>
internal sealed class JobPause() : JobCommand(
    "pause", "Stops a job until it is resumed; it keeps its checkpoint.", "ao job pause counters c01 --root /demo/")
{
    /// <inheritdoc/>
    protected override (JobOrder Order, string? Member) OrderOf(ParseResult arguments) => (JobOrder.Pause, null);
}

/// <summary><c>ao job resume</c>.</summary>
internal sealed class JobResume() : JobCommand(
    "resume", "Runs a paused, finished or failed job again, from its checkpoint.",
    "ao job resume counters c01 --root /demo/")
{
    /// <inheritdoc/>
    protected override (JobOrder Order, string? Member) OrderOf(ParseResult arguments) => (JobOrder.Resume, null);
}

/// <summary><c>ao job restart</c>.</summary>
internal sealed class JobRestart() : JobCommand(
    "restart", "Stops a job gracefully and starts it again from its checkpoint, without waiting for a backoff.",
    "ao job restart counters c01 --root /demo/")
{
    /// <inheritdoc/>
    protected override (JobOrder Order, string? Member) OrderOf(ParseResult arguments) => (JobOrder.Restart, null);
}

/// <summary><c>ao job move</c>.</summary>
internal sealed class JobMove : JobCommand
{
    private readonly Argument<string?> _member = Optional<string?>("MEMBER", "The member that runs the job from now on.");
    private readonly Option<bool> _anywhere = Flag("--anywhere", "Undoes a move: the job may run on any member.");

    public JobMove()
        : base("move", "Moves a job to a member and pins it there; --anywhere undoes that.",
            "ao job move counters c01 n2 --root /demo/")
    {
        Add(_member);
        Add(_anywhere);
    }

    /// <inheritdoc/>
    protected override (JobOrder Order, string? Member) OrderOf(ParseResult arguments) =>
        (ValueAfterJob(arguments, _member), arguments.GetValue(_anywhere)) switch
        {
            ({ } member, false) => (JobOrder.Move, member),
            (null, true) => (JobOrder.Unpin, null),
            _ => throw CliException.Usage(
                "AO-CLI-9003", "Name either a MEMBER or --anywhere.", $"For example `{Example}`."),
        };
}
