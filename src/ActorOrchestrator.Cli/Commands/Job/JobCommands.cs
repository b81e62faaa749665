using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary>A verb that changes one job. It asks first if that stops the job, and can wait until the job follows.
/// </summary>
internal abstract class JobCommand : OneJobVerb
{
    private readonly Option<bool> _wait = Flag("--wait", "Waits until the change has taken effect, up to --timeout.");

    protected JobCommand(string name, string what, string example)
        : base(name, what, example) => Add(_wait);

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
        bool asks = order is JobOrder.Pause or JobOrder.Move || call.Settings.DryRun;
        if (asks && !await call.ConfirmAsync(ReportOf(job, "preview", change.Effect), stop))
        {
            return ExitCodes.Done;
        }

        await change.SendAsync(jobs, stop);
        if (!call.Arguments.GetValue(_wait))
        {
            return call.Print(ReportOf(job, "requested", change.Effect) with { Sentence = Line(change.Effect) });
        }

        call.Progress(Line(change.Effect));
        long began = call.Shell.Time.GetTimestamp();
        while (!change.HasHappened(job = await FindAsync(call, etcd, jobs, stop)))
        {
            if (call.Shell.Time.GetElapsedTime(began) > call.Settings.Timeout)
            {
                throw new CliException(
                    "AO-CLI-9205", Line($"The change is stored, and has not taken effect yet: {StateOf(job)}"),
                    "Look with `ao job show`, or wait longer with --timeout.", ExitCodes.StillGoing);
            }

            await Task.Delay(Limits.EffectPause, call.Shell.Time, stop);
        }

        return call.Print(ReportOf(job, "done", StateOf(job)) with { Sentence = Line(StateOf(job)) });
    }

    private static string StateOf(JobStatus job) =>
        $"{job.Name()} is {Values.Word(job.State)}{(job.Member is { } member ? $" on {member}" : "")}.";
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

/// <summary><c>ao job move</c>.</summary>
internal sealed class JobMove : JobCommand
{
    private readonly Argument<string?> _member = Optional<string?>("MEMBER", "Where it runs from now on.");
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
        (arguments.GetValue(_member), arguments.GetValue(_anywhere)) switch
        {
            ({ } member, false) => (JobOrder.Move, member),
            (null, true) => (JobOrder.Unpin, null),
            _ => throw CliException.Usage(
                "AO-CLI-9003", "Name either a MEMBER or --anywhere.", $"For example `{Example}`."),
        };
}
