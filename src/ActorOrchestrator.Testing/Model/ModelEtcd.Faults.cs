using ActorOrchestrator.Etcd.Channels;
using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Testing.Model.Members;
using ActorOrchestrator.Testing.Model.Serving;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Model;

/// <content>Faults that a test wants now. Those of a plan are in <see cref="ModelEtcdOptions.Faults"/>.</content>
public sealed partial class ModelEtcd
{
    /// <summary>Ends the fault plan: faults in progress run to completion, and no new ones start.</summary>
    public void EndFaults() => Kernel.Faults.End();

    /// <summary>Compacts, as by another client.</summary>
    /// <param name="revision">
    /// The revision to compact to; 0 is the current revision. What cannot be compacted is left alone.
    /// </param>
    public void CompactAsAnotherClient(long revision = 0) =>
        Time.Inside(() => Kernel.World.Store.Compact(revision));

    /// <summary>Lets a lease expire before its time.</summary>
    /// <exception cref="ArgumentException">There is no such lease.</exception>
    public void ExpireLease(long id) =>
        Time.Inside(() => EndLease(id, "early expiry"));

    /// <summary>Revokes a lease, as an operator does.</summary>
    /// <exception cref="ArgumentException">There is no such lease.</exception>
    public void RevokeLease(long id) =>
        Time.Inside(() => EndLease(id, "an operator"));

    /// <summary>
    /// Takes the leader away for a while; then the next member leads, and leases are reset to their full TTL.
    /// </summary>
    public void ChangeLeader(TimeSpan duration = default) =>
        Time.Inside(() => Kernel.World.ChangeLeader(duration));

    /// <summary>Cuts members off from all clients, until <see cref="Heal"/>: open connections fall silent, and are
    /// dead after <see cref="ModelEtcdOptions.DeadConnectionAfter"/>; new ones are not established.</summary>
    public void Partition(params string[] members) =>
        Time.Inside(() => Kernel.World.CutOff([.. members.Select(Find)], cut: true));

    /// <summary>
    /// Cuts a client off from all members, until <see cref="Reconnect"/>. The client experiences it like a
    /// <see cref="Partition"/>.
    /// </summary>
    /// <param name="client">The client's name.</param>
    public void Disconnect(string client) =>
        Time.Inside(() => Kernel.World.CutOff(client, cut: true));

    /// <summary>Undoes <see cref="Disconnect"/>; messages in flight are delivered now.</summary>
    /// <param name="client">The client's name.</param>
    public void Reconnect(string client) =>
        Time.Inside(() => Kernel.World.CutOff(client, cut: false));

    /// <summary>
    /// Separates some members from the others, until <see cref="Heal"/>. Clients reach both; only a majority has a
    /// leader.
    /// </summary>
    public void Isolate(params string[] members) =>
        Time.Inside(() => Kernel.World.Isolate([.. members.Select(Find)]));

    /// <summary>Ends all partitions, between members and with clients.</summary>
    public void Heal() => Time.Inside(() =>
    {
        Kernel.World.Rejoin(Kernel.Cluster.Faces);
        Kernel.World.CutOff([.. Kernel.Cluster.Faces.Where(face => face.IsCutOff)], cut: false);
    });

    /// <summary>Freezes a member, like a suspended process: its connections stay open but silent.</summary>
    public void Pause(string member) =>
        Time.Inside(() => Kernel.World.Pause(Find(member), paused: true));

    /// <summary>Resumes a paused member; requests that arrived during the pause are answered now.</summary>
    public void Resume(string member) =>
        Time.Inside(() => Kernel.World.Pause(Find(member), paused: false));

    /// <summary>Ends a member's process: its connections are reset, new ones refused, its tokens forgotten.</summary>
    public void Stop(string member) =>
        Time.Inside(() => Kernel.Stop(Find(member)));

    /// <summary>Starts a member's process again, or that of a member that was added.</summary>
    public void Start(string member) =>
        Time.Inside(() => Kernel.Cluster.Start(Find(member)));

    /// <summary>Resets open calls.</summary>
    /// <param name="client">The client whose calls are reset; null means all clients.</param>
    /// <param name="streamsOnly">Whether to reset only streams, and leave unary calls alone.</param>
    public void CutStreams(string? client = null, bool streamsOnly = true) => Time.Inside(() =>
    {
        foreach (ModelCall call in Kernel.Calls.ToArray())
        {
            if ((client is null || string.Equals(call.Client, client, StringComparison.Ordinal))
                && (call.IsStream || !streamsOnly))
            {
                call.Break(CallFailure.Lost, "the connection was reset");
            }
        }
    });

    /// <summary>Writes as another client, in one revision.</summary>
    /// <param name="writes">The writes: at least one, and no key twice.</param>
    public void Foreign(params ForeignWrite[] writes) =>
        Time.Inside(() => Kernel.World.Store.Write(new ForeignWrites(writes)));

    /// <summary>
    /// Puts the store back to a revision; ids stay, all connections, tokens and alarms are gone, and leases are reset
    /// to their full TTL.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The store never had that revision.</exception>
    public void RestoreBackup(long revision)
    {
        CheckBackup(revision);
        Time.Inside(() => Kernel.Restore(revision, newIds: false));
    }

    /// <summary>Replaces the cluster with a new one that has different ids.</summary>
    /// <param name="revision">The revision of the backup that it starts from; 1 is an empty store.</param>
    /// <exception cref="ArgumentOutOfRangeException">The store never had that revision.</exception>
    public void NewCluster(long revision = 1)
    {
        CheckBackup(revision);
        Time.Inside(() => Kernel.Restore(revision, newIds: true));
    }

    /// <summary>Raises an alarm.</summary>
    /// <param name="type">NOSPACE refuses puts and grants, CORRUPT all writes.</param>
    /// <param name="member">The member that raises it; null is the first.</param>
    public void RaiseAlarm(AlarmType type, string? member = null) =>
        Time.Inside(() => Kernel.World.Store.RaiseAlarm(member is null ? Kernel.Cluster.Faces[0] : Find(member), type));

    /// <summary>Members forget the tokens that they gave out, as after a restart.</summary>
    /// <param name="member">The member; null means all.</param>
    public void ForgetTokens(string? member = null)
    {
        foreach (Face face in member is null ? Kernel.Cluster.Faces : [Find(member)])
        {
            face.Process?.Core.Auth.ForgetTokens();
        }
    }

    /// <summary>Makes a member apply changes this much later than the leader, from the next revision on.</summary>
    /// <remarks>It has no effect while the member itself leads.</remarks>
    public void SetLag(string member, TimeSpan lag)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(lag, TimeSpan.Zero);
        Find(member).Lag.By = lag;
    }

    /// <summary>The clock of a client: its wall clock can be made to jump.</summary>
    /// <param name="client">The client's name.</param>
    public NodeClock ClockOf(string client) => Kernel.World.ClockOf(client);

    private void EndLease(long id, string who)
    {
        if (!Kernel.Store.HasLease(id))
        {
            throw new ArgumentException($"There is no lease {id:x}.", nameof(id));
        }

        Kernel.World.Store.EndLease(id, who);
    }

    private void CheckBackup(long revision)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(revision, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(revision, Revision);
    }
}
