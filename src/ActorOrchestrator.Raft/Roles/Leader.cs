namespace ActorOrchestrator.Raft;

/// <summary>Orders the log: takes proposals, counts who has saved what, and commits.</summary>
internal sealed partial class Leader : Role
{
    // Only an entry of the own term can be committed by counting; all earlier ones are committed with it.
    private readonly long _firstOfTerm;
    private readonly Inflights _uncommitted;

    // The newest entry that may be a change of the members. At first that is any of an earlier leader.
    private long _lastChange;

    public Leader(RaftNode node)
        : base(node)
    {
        _uncommitted = new Inflights(int.MaxValue, node.Config.MaxUncommittedBytes);
        _lastChange = node.Log.LastIndex;
        _firstOfTerm = _lastChange + 1;
        node.Tracker.Reset(next: _firstOfTerm);
        node.Log.Append(node.Term, EntryKind.Data, default);
    }

    public override RaftRole Kind => RaftRole.Leader;

    /// <summary>Who shall lead next; 0 if nobody is waited for.</summary>
    public ulong TransferTo { get; private set; }

    /// <summary>Counts towards <see cref="RaftConfig.MaxUncommittedBytes"/>.</summary>
    public long UncommittedBytes => _uncommitted.Bytes;

    public override void Tick()
    {
        if (++Node.Elapsed >= Node.Config.ElectionTicks)
        {
            Node.Elapsed = 0;
            TransferTo = 0;
            if (Node.Config.CheckQuorum && !HearsQuorum())
            {
                Node.Follow(Node.Term, leader: 0);
                return;
            }
        }

        if (++_sinceHeartbeat >= Node.Config.HeartbeatTicks)
        {
            SendHeartbeats();
        }
    }

    public override StepResult Propose(EntryKind kind, ReadOnlySpan<ReadOnlyMemory<byte>> batch)
    {
        if (TransferTo != 0)
        {
            return StepResult.TransferRunning;
        }

        if (kind == EntryKind.ConfChange && Check(batch) is var refusal and not StepResult.Ok)
        {
            return refusal;
        }

        long bytes = 0;
        foreach (ReadOnlyMemory<byte> data in batch)
        {
            bytes += EntryBytes.Of(data);
        }

        if (_uncommitted.WouldOverflow(bytes))
        {
            return StepResult.TooMuchUncommitted;
        }

        foreach (ReadOnlyMemory<byte> data in batch)
        {
            Node.Log.Append(Node.Term, kind, data);
        }

        _uncommitted.Add(Node.Log.LastIndex, bytes);
        _lastChange = kind == EntryKind.ConfChange ? Node.Log.LastIndex : _lastChange;
        return StepResult.Ok;
    }

    public override StepResult Transfer(ulong to)
    {
        if (to == Node.Id || !Node.Tracker.Members.Voters.Contains(to))
        {
            return StepResult.NotVoter;
        }

        if (TransferTo != to)
        {
            TransferTo = to;
            Node.Elapsed = 0;
            PeerProgress successor = Node.Tracker.Find(to)!;
            successor.IsDue = true;
            HandOver(successor);
        }

        return StepResult.Ok;
    }

    public override void OnAdvanced()
    {
        // What the own disk has not got does not count, however many others have it.
        if (Node.Tracker.Find(Node.Id) is { } self && self.OnAccepted(Node.Flushed, Node.Log.FirstIndex))
        {
            Commit();
        }

        if (Node.Tracker.Members.AutoLeave && Node.Log.Applied >= _lastChange)
        {
            Node.Log.Append(Node.Term, EntryKind.ConfChange, ConfChange.LeaveJoint.Encode());
            _lastChange = Node.Log.LastIndex;
        }
    }

    public override void OnMembersChanged()
    {
        if (!Node.Tracker.Members.IsVoter(Node.Id))
        {
            Node.Follow(Node.Term, leader: 0);
            return;
        }

        TransferTo = Node.Tracker.Members.Voters.Contains(TransferTo) ? TransferTo : 0;
        // A smaller quorum may have been reached already.
        Commit();
    }

    private StepResult Check(ReadOnlySpan<ReadOnlyMemory<byte>> batch)
    {
        if (_lastChange > Node.Log.Applied)
        {
            return StepResult.ChangePending;
        }

        return batch.Length == 1 && ConfChange.TryDecode(batch[0], out ConfChange? change)
            && ConfChanger.Apply(Node.Tracker.Members, change) is not null
                ? StepResult.Ok
                : StepResult.ChangeRefused;
    }

    private bool HearsQuorum()
    {
        bool hears = Node.Tracker.Reached(static peer => peer.IsActive || peer.IsSelf ? 1 : 0) > 0;
        Node.Tracker.ForgetActivity();
        return hears;
    }

    private void Commit()
    {
        long reached = Node.Tracker.Reached(static peer => peer.Match);
        if (reached >= _firstOfTerm)
        {
            Node.Log.CommitTo(reached);
            _uncommitted.FreeTo(reached);
        }
    }

    private void HandOver(PeerProgress successor)
    {
        if (successor.Id == TransferTo && successor.Match == Node.Log.LastIndex)
        {
            Node.Send(new Message(MessageKind.TimeoutNow, Node.Id, successor.Id, Node.Term));
        }
    }
}
