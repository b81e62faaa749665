namespace ActorOrchestrator.Raft;

/// <content>What the members are sent. Messages follow from what a member has not got, not from single events: one
/// message carries all proposals, commits and reads since the last Ready.</content>
internal sealed partial class Leader
{
    private int _sinceHeartbeat;

    public override bool OwesMessages
    {
        get
        {
            bool owes = OwesHeartbeats;
            foreach (PeerProgress peer in Node.Tracker.Peers)
            {
                owes |= Owes(peer);
            }

            return owes;
        }
    }

    public override void SendOwed()
    {
        if (OwesHeartbeats)
        {
            SendHeartbeats();
        }

        foreach (PeerProgress peer in Node.Tracker.Peers)
        {
            while (Owes(peer))
            {
                SendAppend(peer);
            }
        }
    }

    public override StepResult Step(in Message message)
    {
        if (message.Kind is MessageKind.Append or MessageKind.Heartbeat or MessageKind.Snapshot)
        {
            throw new RaftViolationException($"{Node.Id:x} and {message.From:x} both lead in term {Node.Term}.");
        }

        if (message.Kind is not (MessageKind.AppendAnswer or MessageKind.HeartbeatAnswer)
            || Node.Tracker.Find(message.From) is not { } peer)
        {
            return StepResult.Ignored;
        }

        if (message is { Kind: MessageKind.AppendAnswer, Reject: false })
        {
            peer.IsDiverged = !Holds(message.Index, message.LogTerm);
        }

        if (peer.IsDiverged && !message.Reject)
        {
            // It is probed with each heartbeat, since it may return with the right disk.
            peer.OnLost();
            peer.IsDue = message.Kind == MessageKind.HeartbeatAnswer;
            return StepResult.Diverged;
        }

        peer.IsActive = !peer.IsDiverged;
        if (message.Kind == MessageKind.HeartbeatAnswer)
        {
            peer.IsDue = peer.Flow == PeerFlow.Probe || peer.Match < Node.Log.LastIndex;
            ConfirmReads(peer, message.Context);
        }
        else if (message.Reject)
        {
            // The hint skips the terms that the member has and this log has not; this, the other way round.
            long hint = message.LogTerm > 0
                ? Node.Log.LastUpTo(message.RejectHint, message.LogTerm).Index
                : message.RejectHint;
            peer.OnRefused(message.Index, hint);
        }
        else if (peer.OnAccepted(message.Index, Node.Log.FirstIndex))
        {
            Commit();
            HandOver(peer);
        }

        return StepResult.Ok;
    }

    // A leader has every entry that was committed up to its term, and a member of its term knows no later one.
    private bool Holds(long index, long term) =>
        index <= Node.Log.LastIndex && (term <= 0 || Node.Log.TermAt(index) is var own && (own < 0 || own == term));

    private bool Owes(PeerProgress peer) => peer.Owes(Node.Log.LastIndex, Node.Log.Committed);

    private void SendAppend(PeerProgress peer)
    {
        RaftLog log = Node.Log;
        long previous = peer.Next - 1;
        long previousTerm = log.TermAt(previous);
        if (previousTerm < 0)
        {
            SendSnapshot(peer);
            return;
        }

        ReadOnlyMemory<Entry> entries = peer.TakesEntries && peer.Next <= log.LastIndex
            ? log.Entries(peer.Next, Node.Config.MaxSizePerMessage)
            : default;
        _ = EntryBytes.Fit(entries.Span, long.MaxValue, out long bytes);
        Node.Send(new Message(MessageKind.Append, Node.Id, peer.Id, Node.Term)
        {
            Index = previous,
            LogTerm = previousTerm,
            Entries = entries,
            Commit = log.Committed,
        });
        peer.OnSent(entries.Length, bytes, log.Committed);
    }

    private void SendSnapshot(PeerProgress peer)
    {
        if (!peer.IsActive)
        {
            // A snapshot is expensive: first a heartbeat has to be answered.
            peer.OnLost();
            peer.IsDue = false;
            return;
        }

        SnapshotMeta snapshot = Node.Log.SavedSnapshot;
        Node.Send(new Message(MessageKind.Snapshot, Node.Id, peer.Id, Node.Term) { Snapshot = snapshot });
        peer.OnSnapshotSent(snapshot.Index);
    }

    private void SendHeartbeats()
    {
        _sinceHeartbeat = 0;
        _readsSent = _reads.Newest;
        foreach (PeerProgress peer in Node.Tracker.Peers)
        {
            if (!peer.IsSelf)
            {
                Node.Send(new Message(MessageKind.Heartbeat, Node.Id, peer.Id, Node.Term)
                {
                    // Beyond its match, the member may have entries of another leader.
                    Commit = Math.Min(peer.Match, Node.Log.Committed),
                    Context = _readsSent,
                });
            }
        }
    }
}
