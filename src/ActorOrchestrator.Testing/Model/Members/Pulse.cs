namespace ActorOrchestrator.Testing.Model.Members;

/// <summary>Fires the heartbeats of the members, but only when they can change something.</summary>
/// <remarks>A healthy cluster needs one only when a lease ends. So an idle year costs as little as an idle second,
/// leases end at their exact instant, and a clock without work has no timers.</remarks>
internal sealed class Pulse(ModelCluster cluster, TimeSpan electionTimeout)
{
    private const int TicksOfElection = 10;

    // Two until a member has given up its leader, three more until its streams have (H10).
    private const int ElectionsUntilSettled = 5;

    // A timer reaches 49 days, a lease 285 years.
    private static readonly TimeSpan WaitMax = TimeSpan.FromDays(1);

    private ITimer? _beat;
    private long _beatUntil;
    private ITimer? _lease;
    private long _leaseDue;

    public TimeSpan Interval { get; } = new(Math.Max(1, electionTimeout.Ticks / TicksOfElection));

    /// <summary>Beats until all members have noticed what has changed.</summary>
    public void AfterFault() => BeatFor(ElectionsUntilSettled * electionTimeout);

    /// <summary>Unless the cluster is healthy, beats until a request that has just come is answered or timed out.
    /// </summary>
    public void AfterRequest()
    {
        if (!cluster.IsHealthy)
        {
            // A member waits two election timeouts more than this, and may notice it a few beats late.
            BeatFor(EtcdServer.Limits.ProposalPatience + (3 * electionTimeout));
        }
    }

    /// <summary>Lets the leader send heartbeats, and end the leases that are over.</summary>
    public void TickLeader() => cluster.Pump.Enter(() => cluster.Elections.Leader?.Process?.Tick());

    /// <summary>Sets the timer for the next end of a lease.</summary>
    public void FollowLeases()
    {
        TimeSpan? left = cluster.Elections.Leader?.Process?.Core.Leases.UntilNextEnd;
        if (left is not { } wait)
        {
            _lease?.Dispose();
            _lease = null;
        }
        else if (_lease is null || cluster.Time.Now + wait.Ticks < _leaseDue)
        {
            // A timer that has become too early stays: keep-alives are more frequent than it.
            wait = wait < WaitMax ? wait : WaitMax;
            _lease?.Dispose();
            _lease = cluster.Time.After(wait, OnLeaseDue);
            _leaseDue = cluster.Time.Now + wait.Ticks;
        }
    }

    private void OnLeaseDue() => cluster.Pump.Enter(() =>
    {
        _lease = null;
        if (cluster.Elections.Leader?.Process is { } leader && leader.Core.Leases.UntilNextEnd == TimeSpan.Zero)
        {
            leader.Tick();
        }
    });

    private void BeatFor(TimeSpan time)
    {
        _beatUntil = Math.Max(_beatUntil, cluster.Time.Now + time.Ticks);
        _beat ??= cluster.Time.CreateTimer(_ => cluster.Pump.Enter(Beat), null, Interval, Interval);
    }

    private void Beat()
    {
        if (cluster.Time.Now > _beatUntil)
        {
            _beat?.Dispose();
            _beat = null;
        }

        // Followers that hear their leader have nothing to count.
        bool isHealthy = cluster.IsHealthy;
        foreach (Face face in cluster.Faces)
        {
            if (face.Runs && (!isHealthy || face.Leads))
            {
                face.Process?.Tick();
            }
        }

        cluster.Elections.AfterTick();
    }
}
