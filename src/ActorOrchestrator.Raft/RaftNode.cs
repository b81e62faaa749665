namespace ActorOrchestrator.Raft;

/// <summary>One member of a Raft group: messages, proposals and ticks in; what to save, send and apply out.</summary>
/// <remarks>
/// Pure: no thread, clock, disk or network, and the same inputs in the same order give the same outputs. Calls must
/// not overlap. Between <see cref="Ready"/> and <see cref="Advance(Raft.Ready)"/> everything may be called except
/// these two.
/// </remarks>
public sealed partial class RaftNode
{
    /// <summary>Begins where the storage's snapshot ends, as a follower; committed entries above it are given to be
    /// applied again.</summary>
    /// <param name="config">How it behaves.</param>
    /// <param name="storage">The state that it saved before a restart.</param>
    /// <exception cref="ArgumentException">A value of the configuration is out of its bounds.</exception>
    /// <exception cref="RaftViolationException">More is committed than was saved.</exception>
    public RaftNode(RaftConfig config, IRaftStorage storage)
    {
        if (config.Flaw is { } flaw)
        {
            throw new ArgumentException(flaw, nameof(config));
        }

        Config = config;
        Log = new RaftLog(storage);
        Tracker = new Tracker(config, storage.Snapshot.Conf);
        _saved = storage.HardState;
        _random = (ulong)config.Seed ^ config.Id;
        (Term, Vote) = (_saved.Term, _saved.Vote);
        _role = Follow(Term, leader: 0);
    }

    /// <summary>Who this node is.</summary>
    public ulong Id => Config.Id;

    /// <summary>The newest term that it has seen.</summary>
    public long Term { get; private set; }

    /// <summary>Its current role.</summary>
    public RaftRole Role => _role.Kind;

    /// <summary>Who leads in its term; 0 if it does not know.</summary>
    public ulong Leader { get; internal set; }

    /// <summary>The newest entry that it knows to be committed.</summary>
    public long Commit => Log.Committed;

    /// <summary>The newest entry that was applied, as <see cref="Advance(Raft.Ready)"/> told.</summary>
    public long Applied => Log.Applied;

    /// <summary>The members as far as applied; those of a received snapshot at once.</summary>
    public ConfState Conf => Tracker.Members;

    /// <summary>One unit of time has passed.</summary>
    public void Tick() => _role.Tick();

    /// <summary>Stands for election now. The only voter of a group leads when this returns.</summary>
    /// <returns><see cref="StepResult.NotApplied"/> if a change of the members has to be applied first, as may be after
    /// a restart: work off what is ready, then ask again.</returns>
    public StepResult Campaign() => Campaign(isTransfer: false);

    /// <summary>Proposes one entry; a follower passes it on to its leader.</summary>
    /// <param name="data">The entry's data, which must not be changed any more.</param>
    public StepResult Propose(ReadOnlyMemory<byte> data) =>
        _role.Propose(EntryKind.Data, new ReadOnlySpan<ReadOnlyMemory<byte>>(in data));

    /// <summary>Proposes entries that are taken or dropped together.</summary>
    /// <param name="batch">The data of each, which must not be changed any more.</param>
    public StepResult Propose(ReadOnlySpan<ReadOnlyMemory<byte>> batch) =>
        batch.IsEmpty ? StepResult.Ok : _role.Propose(EntryKind.Data, batch);

    /// <summary>Proposes a change of the members; a follower passes it on to its leader.</summary>
    /// <param name="change">The change.</param>
    public StepResult ProposeConfChange(ConfChange change)
    {
        ReadOnlyMemory<byte> data = change.Encode();
        return _role.Propose(EntryKind.ConfChange, new ReadOnlySpan<ReadOnlyMemory<byte>>(in data));
    }

    /// <summary>Asks for the index that a linearizable read waits for; see <see cref="Ready.ReadStates"/>.</summary>
    /// <param name="context">Comes back with the index. An answer may get lost: ask again after a while.</param>
    public StepResult ReadIndex(long context) => _role.ReadIndex(Id, context);

    /// <summary>Asks the leader to let another member lead. It tries for one election timeout.</summary>
    /// <param name="to">A voter that does not lead.</param>
    public StepResult TransferLeadership(ulong to) => _role.Transfer(to);

    /// <summary>Forgets the current leader without campaigning. Use it when the leader is known to be gone.</summary>
    public void ForgetLeader() => Leader = Role == RaftRole.Leader ? Leader : 0;

    /// <summary>A message to a peer could not be sent.</summary>
    /// <param name="id">The peer.</param>
    public void ReportUnreachable(ulong id) => Tracker.Find(id)?.OnLost();

    /// <summary>A snapshot was given to a peer, or was not. Must be called for every
    /// <see cref="MessageKind.Snapshot"/> message: until then the peer is sent nothing.</summary>
    /// <param name="id">The peer.</param>
    /// <param name="ok">Whether it has the snapshot.</param>
    public void ReportSnapshot(ulong id, bool ok) => Tracker.Find(id)?.OnSnapshotReported(ok);

    /// <summary>Makes a committed change of the members count. Called for each of them while its entry is applied,
    /// unless the application itself refuses the change, which all members must do alike.</summary>
    /// <param name="change">The change.</param>
    /// <returns>The members after it; the same as before if the change does not fit them.</returns>
    public ConfState ApplyConfChange(ConfChange change)
    {
        if (ConfChanger.Apply(Conf, change) is { } members)
        {
            Tracker.Switch(members, Log.LastIndex + 1);
            _role.OnMembersChanged();
        }

        return Conf;
    }

    /// <summary>A point-in-time status, for diagnostics and tests; allocates.</summary>
    public RaftStatus Status()
    {
        var leader = _role as Leader;
        return new RaftStatus(
            Id,
            Role,
            Leader,
            new HardState(Term, Vote, Commit),
            Applied,
            Log.FirstIndex,
            Log.LastIndex,
            Conf,
            leader?.TransferTo ?? 0,
            leader?.UncommittedBytes ?? 0,
            leader is null ? [] : [.. Tracker.Peers.ToArray().Select(peer => peer.Describe())]);
    }
}
