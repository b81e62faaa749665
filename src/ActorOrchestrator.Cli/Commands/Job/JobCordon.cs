using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary><c>ao job cordon</c> and <c>ao job uncordon</c>.</summary>
internal sealed class JobCordon : JobVerb
{
    private readonly Argument<string> _member = Required<string>("MEMBER", "The id of a member that runs jobs.");
    private readonly bool _isCordoned;

    public JobCordon(bool isCordoned)
        : base(
            isCordoned ? "cordon" : "uncordon",
            isCordoned
                ? "Keeps new jobs away from a member until its process ends. It keeps the jobs that it has."
                : "Lets a cordoned member take jobs again.",
            $"ao job {(isCordoned ? "cordon" : "uncordon")} n2 --root /demo/")
    {
        _isCordoned = isCordoned;
        Add(_member);
    }

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        string member = call.Arguments.GetRequiredValue(_member);
        if (member is "")
        {
            throw CliException.Usage("AO-CLI-9003", "MEMBER may not be empty.", $"For example `{Example}`.");
        }

        await RequireRootAsync(call, etcd, stop);
        string effect = _isCordoned ? $"{member} keeps its jobs, and takes no others." : $"{member} takes jobs again.";
        if (call.Settings.DryRun && !await call.ConfirmAsync(ReportOf("preview"), stop))
        {
            return ExitCodes.Done;
        }

        await jobs.CordonAsync(member, _isCordoned, stop);
        return call.Print(ReportOf("done") with { Sentence = UserText.Escape(effect) });

        Report ReportOf(string outcome) => Report.One(("member", member), ("outcome", outcome), ("text", effect));
    }
}
