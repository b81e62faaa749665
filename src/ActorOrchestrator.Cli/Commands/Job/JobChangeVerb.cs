using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary>A command that changes one job, and takes <c>--wait</c>.</summary>
internal abstract class JobChangeVerb : OneJobVerb
{
    private readonly Option<bool> _wait = Flag("--wait", "Waits until the change has taken effect, up to --timeout.");

    protected JobChangeVerb(string name, string what, string example)
        : base(name, what, example) => Add(_wait);

    /// <summary>Prints the answer to a change that etcd has stored; with <c>--wait</c>, the job's new state.</summary>
    protected async Task<int> FinishAsync(
        Call call, IEtcdClient etcd, JobClient jobs, JobChange change, (string Outcome, string Text) stored,
        CancellationToken stop)
    {
        if (!call.Arguments.GetValue(_wait))
        {
            return call.Print(ReportOf(change.Job, stored.Outcome, stored.Text) with { Sentence = Line(stored.Text) });
        }

        call.Progress(Line(stored.Text));
        long began = call.Shell.Time.GetTimestamp();
        JobStatus job;
        while (!change.HasHappened(job = await FindAsync(call, etcd, jobs, stop)))
        {
            if (change.FailureOf(job) is { } failure)
            {
                string failed = $"{job.Name()} has failed again: {failure}";
                call.Print(ReportOf(job, "failed", failed) with { Sentence = Line(failed) });
                return ExitCodes.Unhealthy;
            }

            if (call.Shell.Time.GetElapsedTime(began) > call.Settings.Timeout)
            {
                throw new CliException(
                    "AO-CLI-9205", $"The change is stored, and has not taken effect yet: {StateOf(job)}",
                    "Run `ao job show`, or wait longer with --timeout.", ExitCodes.StillGoing);
            }

            await Task.Delay(Limits.EffectPause, call.Shell.Time, stop);
        }

        return call.Print(ReportOf(job, "done", StateOf(job)) with { Sentence = Line(StateOf(job)) });
    }

    private static string StateOf(JobStatus job) =>
        $"{job.Name()} is {Values.Word(job.State)}{(job.Member is { } member ? $" on {member}" : "")}.";
}
