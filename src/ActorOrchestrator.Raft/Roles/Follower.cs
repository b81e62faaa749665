namespace ActorOrchestrator.Raft;

/// <summary>Takes the log as the leader has it.</summary>
/// <param name="node">Whose role it is.</param>
internal sealed class Follower(RaftNode node) : Role(node)
{
    public override RaftRole Kind => RaftRole.Follower;

    public override StepResult Step(in Message message)
    {
        switch (message.Kind)
        {
            case MessageKind.Append:
                Hear(message.From);
                Append(message);
                return StepResult.Ok;
            case MessageKind.Heartbeat:
                Hear(message.From);
                Node.Log.CommitTo(message.Commit);
                Node.Send(new Message(MessageKind.HeartbeatAnswer, Node.Id, message.From, Node.Term)
                {
                    Context = message.Context,
                });
                return StepResult.Ok;
            case MessageKind.Snapshot when message.Snapshot is { } snapshot:
                Hear(message.From);
                Restore(snapshot);
                AcceptCommitted(message.From);
                return StepResult.Ok;
            case MessageKind.TimeoutNow:
                return Node.Campaign(isTransfer: true);
            case MessageKind.ReadIndexAnswer:
                Node.Answer(new ReadState(message.Context, message.Index));
                return StepResult.Ok;
            default:
                return StepResult.Ignored;
        }
    }

    private void Hear(ulong leader)
    {
        if (Node.Leader != 0 && Node.Leader != leader)
        {
            throw new RaftViolationException($"{Node.Leader:x} and {leader:x} both lead in term {Node.Term}.");
        }

        Node.Elapsed = 0;
        Node.Leader = leader;
    }

    private void Append(in Message message)
    {
        RaftLog log = Node.Log;
        if (message.Index < log.Committed)
        {
            AcceptCommitted(message.From);
        }
        else if (log.TermAt(message.Index) == message.LogTerm)
        {
            log.Merge(message.Entries.Span);
            // What lies behind the last entry of this message may still be another leader's.
            long agreed = message.Index + message.Entries.Length;
            log.CommitTo(Math.Min(message.Commit, agreed));
            Accept(message.From, agreed);
        }
        else
        {
            (long index, long term) = log.LastUpTo(Math.Min(message.Index, log.LastIndex), message.LogTerm);
            Node.Send(new Message(MessageKind.AppendAnswer, Node.Id, message.From, Node.Term)
            {
                Index = message.Index,
                Reject = true,
                RejectHint = index,
                LogTerm = term,
            });
        }
    }

    private void Accept(ulong leader, long index) =>
        Node.Send(new Message(MessageKind.AppendAnswer, Node.Id, leader, Node.Term) { Index = index });

    // What is committed agrees, even where the log does not reach back any more, unless a disk was lost or replaced.
    // The term lets the leader find that out.
    private void AcceptCommitted(ulong leader) =>
        Node.Send(new Message(MessageKind.AppendAnswer, Node.Id, leader, Node.Term)
        {
            Index = Node.Log.Committed,
            LogTerm = Node.Log.TermAt(Node.Log.Committed),
        });

    // The snapshot may be older than this node's membership, which then follows in the log.
    private void Restore(SnapshotMeta snapshot)
    {
        RaftLog log = Node.Log;
        if (snapshot.Index > log.Committed && log.TermAt(snapshot.Index) == snapshot.Term)
        {
            log.CommitTo(snapshot.Index);
        }
        else if (snapshot.Index > log.Committed)
        {
            log.Restore(snapshot);
            Node.Tracker.Switch(snapshot.Conf, log.LastIndex + 1);
        }
    }
}
