namespace ActorOrchestrator.Raft;

/// <content>An index is good for a read if this node still led after the read was asked.</content>
internal sealed partial class Leader
{
    private readonly ReadIndexQueue _reads = new();

    // The newest read that heartbeats have gone out for.
    private long _readsSent;

    private bool OwesHeartbeats => !_reads.IsEmpty && _reads.Newest > _readsSent;

    /// <remarks>Before its first entry is committed, a leader does not know how far the log was committed before.
    /// It was not beyond that entry, so a read that waits for that one sees everything.</remarks>
    public override StepResult ReadIndex(ulong from, long context)
    {
        if (Node.Tracker.Find(from) is { IsDiverged: true })
        {
            return StepResult.Diverged;
        }

        if (!_reads.TryAdd(new PendingRead(from, context, Math.Max(Node.Log.Committed, _firstOfTerm))))
        {
            return StepResult.TooManyReads;
        }

        AnswerReads();
        return StepResult.Ok;
    }

    private void ConfirmReads(PeerProgress peer, long seen)
    {
        if (seen > peer.ReadSeen)
        {
            peer.ReadSeen = seen;
            AnswerReads();
        }
    }

    private void AnswerReads()
    {
        if (_reads.IsEmpty)
        {
            return;
        }

        long confirmed = Node.Tracker.Reached(static peer => peer.ReadSeen);
        while (_reads.TryTake(confirmed, out PendingRead read))
        {
            if (read.From == Node.Id)
            {
                Node.Answer(new ReadState(read.Context, read.Index));
            }
            else
            {
                Node.Send(new Message(MessageKind.ReadIndexAnswer, Node.Id, read.From, Node.Term)
                {
                    Context = read.Context,
                    Index = read.Index,
                });
            }
        }
    }
}
