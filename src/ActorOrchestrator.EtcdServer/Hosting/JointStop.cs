using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Consensus;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Keeps the members of hosts that stop at the same time running until all those hosts have drained.</summary>
/// <remarks>Otherwise the two that finish first would take the quorum from the last writes of the third. A stopping
/// host holds a lease whose id follows from its member's: it needs no key, and ends if the host is killed.</remarks>
internal sealed class JointStop(MemberCore core, TimeSpan electionTimeout, TimeProvider time)
{
    // As long as the drain of an orchestrator may take by default.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private bool IsAlone => core.Members.All.Count <= 1;

    private long OwnLease => LeaseOf(core.Identity.MemberId);

    private bool IsAnotherDraining =>
        core.Members.All.Keys.Select(LeaseOf).Any(lease => lease != OwnLease && core.Leases.Exists(lease));

    /// <summary>The host has begun to stop, and still needs the store.</summary>
    public Task AnnounceAsync() =>
        TryProposeAsync(new() { LeaseGrant = new() { ID = OwnLease, TTL = (long)MaxWait.TotalSeconds } });

    /// <summary>The host needs the store no longer.</summary>
    public async Task WaitForOthersAsync()
    {
        await TryProposeAsync(new() { LeaseRevoke = new() { ID = OwnLease } }).ConfigureAwait(false);
        long began = time.GetTimestamp();
        long hadLeader = began;
        while (!core.IsOver && IsAnotherDraining && time.GetElapsedTime(began) < MaxWait
            && time.GetElapsedTime(hadLeader) < 3 * electionTimeout)
        {
            await Task.Delay(PollInterval, time).ConfigureAwait(false);
            hadLeader = core.Progress.Leader != 0 ? time.GetTimestamp() : hadLeader;
        }
    }

    private static long LeaseOf(ulong member) => (long)(member >> 1) | 1;

    private async Task TryProposeAsync(InternalRaftRequest request)
    {
        if (IsAlone || core.IsOver || core.Progress.Leader == 0)
        {
            return;
        }

        // A store that is full or has lost its quorum takes no last writes either, so a failure changes nothing.
        Task proposed = core.ProposeAsync(request, AuthCaller.Server).AsTask();
        await proposed.WaitAsync(2 * electionTimeout, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
