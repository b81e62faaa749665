using ActorOrchestrator.Keys;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>Decides when the running jobs of a draining member are asked to stop.</summary>
/// <remarks>A job keeps running until the leader has reassigned it and the window has room. It is in the window from
/// its stop until its next owner has claimed it, so its pause depends on the window and not on the number of jobs. If
/// no other member stays, the window waits only for releases. Reassigned partitions of entities take longer to
/// start, and are left to a <see cref="PartitionDrain"/>.</remarks>
/// <param name="letGo">Has a job stop.</param>
internal sealed class JobDrain(JobHost host, OtherMembers members, Action<HeldJob> letGo)
{
    public const int Window = 128;

    // Jobs that stop together wait for each other, so the window fills only as far as etcd's latency requires.
    public const int JobsPerStep = 20;

    public static readonly TimeSpan StepInterval = TimeSpan.FromMilliseconds(20);

    // There may be no leader, or no etcd.
    public static readonly TimeSpan LeaderWait = TimeSpan.FromSeconds(2);

    // A new leader reads all jobs before it reassigns the first.
    private static readonly TimeSpan LeaderWaitPerJob = TimeSpan.FromMilliseconds(0.5);

    // The next members now begin to watch the claims, and etcd serves a watch that starts in the past every 100 ms.
    private static readonly TimeSpan CatchUp = TimeSpan.FromMilliseconds(200);

    // A job that is slow to stop, or fits on no other member, must not hold up the others.
    private static readonly TimeSpan MaxTimeInWindow = TimeSpan.FromMilliseconds(500);

    // A reassigned job is in both queues. Jobs that no longer run are skipped.
    private readonly Queue<HeldJob> _kept = new();
    private readonly Queue<HeldJob> _reassigned = new();
    private readonly Dictionary<string, (HeldJob Job, TimeSpan Since)> _window = new(StringComparer.Ordinal);
    private readonly PartitionDrain _partitions = new();
    private TimeSpan? _caughtUpAt;
    private TimeSpan _leaderSeenAt;
    private TimeSpan _deadline;
    private Action? _unfollow;
    private bool _isLastMember;

    private TimeSpan Now => host.Setting.Now;

    // While our own requests are the bottleneck, more stopped jobs would only wait longer.
    private bool HasRoom => _window.Count < Window && host.Writers.MovingCount < Window;

    /// <param name="time">After this time, all remaining jobs are stopped together.</param>
    public void Begin(IEnumerable<HeldJob> jobs, TimeSpan time)
    {
        _leaderSeenAt = Now;
        _deadline = Now + time;
        foreach (HeldJob job in jobs.Where(job => job.IsRunning))
        {
            job.IsKept = true;
            _kept.Enqueue(job);
        }

        int partitions = _kept.Count(job => job.IsPartition);
        _partitions.Begin(partitions, Now, time);

        // Fewer jobs never wait for a successor.
        if (_kept.Count > Window || partitions > PartitionMoves.MaxPerKind)
        {
            _unfollow = host.Follow("successors", host.Keys.ClaimsPrefix, OnClaims, showsOnlyChanges: true);
        }

        if (_kept.Count > 0)
        {
            host.Later(Step);
        }
    }

    public void OnUnassigned(HeldJob job)
    {
        _leaderSeenAt = Now;
        _caughtUpAt ??= Now + CatchUp;
        if (job.IsPartition)
        {
            _partitions.OnUnassigned(job);
        }
        else
        {
            _reassigned.Enqueue(job);
        }
    }

    /// <summary>The last member waits for no successor, so an empty window is refilled before the next step.</summary>
    public void OnRemoved(HeldJob job)
    {
        if (_isLastMember && _window.Remove(job.Address) && _window.Count == 0)
        {
            host.Later(() => StopNext(_kept, Window));
        }
    }

    private static bool HasRunningJob(Queue<HeldJob> jobs)
    {
        while (jobs.TryPeek(out HeldJob? job) && !job.IsRunning)
        {
            jobs.Dequeue();
        }

        return jobs.Count > 0;
    }

    private void Step()
    {
        HashSet<string>? kindsElsewhere = members.KindsOfStayingMembers();
        foreach ((string path, (HeldJob job, TimeSpan since)) in _window)
        {
            bool isDone = job.State is OwnershipState.Removed && kindsElsewhere?.Contains(job.Address.Kind) is false;
            if (isDone || Now - since >= MaxTimeInWindow)
            {
                _window.Remove(path);
            }
        }

        _isLastMember = kindsElsewhere is { Count: 0 };
        if (_isLastMember)
        {
            host.Activations.HasStoppedHolding = true;
            StopNext(_kept, Window);
        }
        else if (HasRunningJob(_reassigned) && Now >= _caughtUpAt)
        {
            StopNext(_reassigned, JobsPerStep);
        }
        else if (Now - _leaderSeenAt >= LeaderWait + (LeaderWaitPerJob * _kept.Count) && !_partitions.HasWaiting)
        {
            StopNext(_kept, JobsPerStep);
        }

        if (!_isLastMember && Now >= _caughtUpAt)
        {
            _partitions.TakeDue(Now, kindsElsewhere).ForEach(LetGo);
        }

        if (Now >= _deadline)
        {
            StopRemaining();
        }

        if (HasRunningJob(_kept))
        {
            host.After("#drain-step", StepInterval, Step);
        }
        else
        {
            _unfollow?.Invoke();
        }
    }

    private void StopNext(Queue<HeldJob> jobs, int count)
    {
        for (int i = 0; i < count && HasRoom && HasRunningJob(jobs); i++)
        {
            Stop(jobs.Dequeue());
        }
    }

    private void StopRemaining()
    {
        int count = _kept.Count(job => job.IsRunning);
        if (count > Window)
        {
            host.Telemetry.Troubled(
                DrainCapacity.Code, $"DrainTimeout is running out, so the last {count} jobs are stopped together.");
        }

        while (HasRunningJob(_kept))
        {
            Stop(_kept.Dequeue());
        }
    }

    private void Stop(HeldJob job)
    {
        _window[job.Address] = (job, Now);
        LetGo(job);
    }

    private void LetGo(HeldJob job)
    {
        job.IsKept = false;
        letGo(job);
    }

    private void OnClaims(Mirrored mirrored)
    {
        foreach (KeyChange change in mirrored.Changes)
        {
            if (change.After is not { } stored || !host.Keys.Claims.TryParse(change.Key, out string? path))
            {
                continue;
            }

            if (stored.Version == 1)
            {
                _window.Remove(path);
            }

            // A successor of release 0.6.0 does not report its opening, so its claim counts as open.
            if (stored.Read(host.Keys.Claims.Form) is Lookup<Claim>.Found { Value: { IsOpening: false } claim }
                && !claim.Member.Equals(host.Setting.MemberId, StringComparison.Ordinal))
            {
                _partitions.OnOpenedElsewhere(path);
            }
        }
    }
}
