using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Nodes;
using ActorOrchestrator.Cli.Top;

namespace ActorOrchestrator.Cli.Dev;

/// <summary>The failover of <c>ao dev --once</c>: kills a member when all jobs run, and then applies
/// <see cref="ResumeCheck"/> until it passes or fails.</summary>
internal sealed class JobFailover(Call call, DevCluster cluster, JobWatch watch)
{
    private readonly List<JobTakeover> _takeovers = [];
    private long _waitingSince = call.Shell.Time.GetTimestamp();
    private ResumeCheck? _check;
    private AccountsView? _accountsAfterKill;
    private string? _whyNoKill;

    /// <summary>Null until the check has passed.</summary>
    public FailoverResult? Result { get; private set; }

    /// <summary>Takes the next step, if its conditions hold. Call it with each new view until there is a result.
    /// </summary>
    /// <param name="view">The jobs, just read.</param>
    /// <param name="victim">The member to kill; null while the caller is not ready for the kill.</param>
    /// <param name="stop">Ctrl+C.</param>
    /// <exception cref="CliException">AO-CLI-9113: the check failed. AO-CLI-9114: it timed out.</exception>
    public async Task AdvanceAsync(JobsView view, string? victim, CancellationToken stop)
    {
        if (Result is not null)
        {
            return;
        }

        if (_check is not null)
        {
            await CheckAsync(_check, view, stop);
        }
        else if (victim is not null && !cluster.Nodes.Any(node => node.Name.Equals(victim, StringComparison.Ordinal)))
        {
            // The leader places the jobs, and a member that somebody else started may not know them.
            Result = new FailoverResult(Checked: 0) { WhyNoKill = $"ao dev did not start the leader {victim}" };
        }
        else if (victim is not null && IsReadyForKill(view))
        {
            _check = await KillAsync(view, victim, stop);
            _waitingSince = call.Shell.Time.GetTimestamp();
        }
        else
        {
            ThrowIfTimedOut("The cluster did not become ready for the failover", [view.Summary]);
        }
    }

    // With two saves, a job that restarts from zero is below its checkpoint. With a job on each member, the victim has
    // one, and keeps one even if the leader is still rebalancing.
    private static bool IsReadyForKill(JobsView view) =>
        view.Running.Count(job => JobsView.CountOf(job) > 1) >= CounterJobs.Count
        && view.Accounts is null or { IsComplete: true }
        && view.Members.All(member => member.Exit is not null || view.On(member).Any());

    private static string? WhyNoKill(JobsView view)
    {
        if (view.Members.Length == 1)
        {
            return "there is no second member to take over";
        }

        return view.Members.FirstOrDefault(member => member.Exit is not null) is { } exited
            ? $"{exited.Name} had already exited"
            : null;
    }

    private async Task<ResumeCheck> KillAsync(JobsView before, string victim, CancellationToken stop)
    {
        _whyNoKill = WhyNoKill(before);
        if (_whyNoKill is not null)
        {
            return new ResumeCheck(Killed: null, before.Jobs, before.Jobs);
        }

        var check = new ResumeCheck(victim, before.Jobs, AfterKill: []);
        call.Progress(
            $"Killing {victim}, which runs {string.Join(", ", check.Interrupted.Select(job => job.Id))}. "
            + "Its work moves to other members when its session expires.");
        cluster.Kill(victim);
        await cluster.Nodes.Single(node => node.Name.Equals(victim, StringComparison.Ordinal))
            .Process.Ended.WaitAsync(Limits.NodeStop, call.Shell.Time, stop);
        return check with { AfterKill = (await watch.ReadAsync(cluster.Nodes, stop)).Jobs };
    }

    private async Task CheckAsync(ResumeCheck check, JobsView view, CancellationToken stop)
    {
        _accountsAfterKill ??= view.Accounts;
        IEnumerable<string> unseen = check.Interrupted.Select(job => job.Id)
            .Except(_takeovers.Select(takeover => takeover.Id), StringComparer.Ordinal);
        JobStatus[] moved =
        [
            .. view.Jobs.IntersectBy(unseen, job => job.Id, StringComparer.Ordinal)
                .Where(job => !check.IsOnKilledMember(job)),
        ];
        JobTakeover?[] found = await Task.WhenAll(moved.Select(job => watch.ReadTakeoverAsync(job, stop)));
        _takeovers.AddRange(found.OfType<JobTakeover>());

        ResumeVerdict verdict = check.Evaluate(view.Jobs, _takeovers);
        if (!verdict.Failures.IsEmpty)
        {
            throw new CliException(
                "AO-CLI-9113", "Not every job resumed from its checkpoint.", details: verdict.Failures);
        }

        if (!verdict.HasPassed)
        {
            ThrowIfTimedOut("Not every job resumed and saved a new checkpoint", verdict.Pending);
            return;
        }

        if (view.Accounts is { } accounts && !accounts.HasContinued(_accountsAfterKill!))
        {
            ThrowIfTimedOut("Not every entity made another payment", [accounts.Summary]);
            return;
        }

        foreach (JobStatus before in check.Interrupted)
        {
            JobTakeover takeover = _takeovers.Single(one => one.Id.Equals(before.Id, StringComparison.Ordinal));
            call.Progress(
                $"{before.Id} resumed on {takeover.Member} from checkpoint {takeover.Stored}; its fencing token rose "
                + $"from {before.Token} to {takeover.Token}.");
        }

        Result = new FailoverResult(check.BeforeKill.Length)
        {
            Killed = check.Killed,
            Resumed = _takeovers.Count,
            WhyNoKill = _whyNoKill,
            Accounts = view.Accounts,
        };
    }

    private void ThrowIfTimedOut(string what, ImmutableArray<string> details)
    {
        if (call.Shell.Time.GetElapsedTime(_waitingSince) > Limits.DevFailover)
        {
            throw new CliException(
                "AO-CLI-9114", $"{what} within {Limits.DevFailover.TotalMinutes} minutes.",
                "Run it without --once, and inspect it with `ao status` and `ao job list`.", details: details);
        }
    }
}

/// <summary>What a <see cref="JobFailover"/> has verified.</summary>
/// <param name="Checked">Jobs that were seen to make progress.</param>
internal sealed record FailoverResult(int Checked)
{
    /// <summary>Null if no member was killed.</summary>
    public string? Killed { get; init; }

    /// <summary>Jobs of the killed member that resumed from their checkpoints.</summary>
    public int Resumed { get; init; }

    /// <summary>Null if no entities were checked.</summary>
    public AccountsView? Accounts { get; init; }

    /// <summary>A clause that follows "because"; null if a member was killed.</summary>
    public string? WhyNoKill { get; init; }
}
