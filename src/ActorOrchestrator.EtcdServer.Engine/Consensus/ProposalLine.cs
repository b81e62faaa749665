using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Proposals from their callers to the leader's log, and back to their callers when they are applied.
/// </summary>
/// <remarks>
/// <para>A proposal can enter the log only in the term in which it was handed to the leader. So one that has not
/// been applied when the first entry of a later term is applied never will be, and is proposed again: a change of
/// leaders costs its callers time, but no error.</para>
/// <para>Belongs to the section, but for <see cref="Add"/> and <see cref="Waiters"/>.</para>
/// </remarks>
/// <param name="raft">Takes them where this member leads.</param>
/// <param name="send">Takes them to the leader where it does not.</param>
internal sealed class ProposalLine(RaftNode raft, Action<Message> send)
{
    private readonly ConcurrentQueue<Proposal> _new = new();
    private readonly List<Proposal> _unsent = [];
    private readonly Queue<Proposal> _sent = new();
    private readonly Queue<Message> _forwarded = new();
    private readonly List<ReadOnlyMemory<byte>> _batch = [];
    private long _forwardedBytes;

    /// <summary>The callers.</summary>
    public Waiters Waiters { get; } = new(Limits.ProposalsWaiting, Limits.ProposalBytesWaiting);

    /// <summary>Takes a proposal of a caller of this member.</summary>
    /// <exception cref="RefusedException">There are too many, or the member has stopped.</exception>
    public void Add(Proposal proposal)
    {
        Waiters.Add(proposal);
        _new.Enqueue(proposal);
    }

    /// <summary>Takes proposals of another member. Those beyond the limit are lost, and time out there.</summary>
    public void AddForwarded(in Message message)
    {
        if (_forwarded.Count < Limits.ProposalsWaiting && _forwardedBytes < Limits.ProposalBytesWaiting)
        {
            _forwarded.Enqueue(message);
            _forwardedBytes += BytesOf(message);
        }
    }

    /// <summary>Hands all that waits to the leader, if there is one and it takes them.</summary>
    /// <param name="hasRoom">Whether the own log takes more.</param>
    public void Propose(bool hasRoom)
    {
        while (_new.TryDequeue(out Proposal? proposal))
        {
            _unsent.Add(proposal);
        }

        // Those of another term are dropped: their members propose them again.
        bool leads = raft.Role is RaftRole.Leader;
        while (_forwarded.TryPeek(out Message first)
            && (!leads || first.Term != raft.Term || (hasRoom && raft.Step(first) is StepResult.Ok)))
        {
            _forwardedBytes -= BytesOf(_forwarded.Dequeue());
        }

        _unsent.RemoveAll(static proposal => proposal.IsOver);
        if (_unsent.Count == 0 || raft.Leader == 0 || (leads && !(hasRoom && Append())))
        {
            return;
        }

        if (!leads)
        {
            Forward();
        }

        foreach (Proposal proposal in _unsent)
        {
            proposal.Term = raft.Term;
            _sent.Enqueue(proposal);
        }

        _unsent.Clear();
    }

    /// <summary>The proposal that an entry holds, if it is the next one of this member: its request need not be
    /// read again.</summary>
    public Proposal? Expected(in Entry entry)
    {
        DropAnswered();
        return _sent.TryPeek(out Proposal? first) && Holds(entry, first) ? first : null;
    }

    /// <summary>The proposal that an entry holds, by the id of its request.</summary>
    public Proposal? Find(in Entry entry, ulong id) =>
        _sent.Count > 0 && Waiters.Find(id) is { } found && Holds(entry, found) ? found : null;

    /// <summary>The first entry of a term is applied.</summary>
    /// <returns>Whether there is something to propose again.</returns>
    public bool OnTerm(long term)
    {
        while (_sent.TryPeek(out Proposal? first) && first.Term < term)
        {
            _unsent.Add(_sent.Dequeue());
        }

        return _unsent.Count > 0;
    }

    /// <summary>Takes out those that may be part of a received snapshot: what became of them is unknown.</summary>
    public List<Proposal> TakeCovered(long term)
    {
        List<Proposal> covered = [];
        while (_sent.TryPeek(out Proposal? first) && first.Term <= term)
        {
            if (Waiters.Take(_sent.Dequeue().Id) is { } waiting)
            {
                covered.Add(waiting);
            }
        }

        return covered;
    }

    /// <summary>Lets go of those whose callers were answered.</summary>
    public void DropAnswered()
    {
        while (_sent.TryPeek(out Proposal? first) && first.IsOver)
        {
            _sent.Dequeue();
        }
    }

    // The ids of two members may be equal, so the bytes decide.
    private static bool Holds(in Entry entry, Proposal proposal) =>
        entry.Term == proposal.Term && entry.Data.Span.SequenceEqual(proposal.Data.Span);

    private static long BytesOf(in Message message)
    {
        long bytes = 0;
        foreach (ref readonly Entry entry in message.Entries.Span)
        {
            bytes += entry.Data.Length;
        }

        return bytes;
    }

    private bool Append()
    {
        foreach (Proposal proposal in _unsent)
        {
            _batch.Add(proposal.Data);
        }

        StepResult result = raft.Propose(CollectionsMarshal.AsSpan(_batch));
        _batch.Clear();
        return result is StepResult.Ok;
    }

    private void Forward()
    {
        for (int from = 0, to = 0; from < _unsent.Count; from = to)
        {
            for (long bytes = 0; to < _unsent.Count && bytes < Limits.ForwardedBytesAtOnce; to++)
            {
                bytes += _unsent[to].Data.Length;
            }

            var entries = new Entry[to - from];
            for (int i = 0; i < entries.Length; i++)
            {
                entries[i] = new Entry(0, 0, EntryKind.Data, _unsent[from + i].Data);
            }

            send(new Message(MessageKind.Propose, raft.Id, raft.Leader, raft.Term) { Entries = entries });
        }
    }
}
