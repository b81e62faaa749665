using System.Collections.Concurrent;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Consensus;

/// <summary>Holds readers until this member has applied everything that was acknowledged when they came.</summary>
/// <remarks><para>One question is with the leader at a time; all who come in that time share the next. Belongs to the
/// section, but for <see cref="Add"/>.</para></remarks>
/// <param name="raft">Asks the leader, who asks a majority.</param>
/// <param name="completions">Lets readers continue.</param>
/// <param name="firstContext">Above those of this member's earlier lives, whose answers may still come.</param>
internal sealed class ReadBarrier(RaftNode raft, Completions completions, long firstContext)
{
    private readonly ConcurrentQueue<Waiter> _new = new();
    private readonly Queue<(long Index, List<Waiter> Readers)> _confirmed = new();
    private List<Waiter> _asked = [];
    private long _firstAsked;
    private long _lastAsked = firstContext;
    private int _ticksUnanswered;
    private int _count;

    /// <summary>Whether <see cref="Ask"/> has something to do.</summary>
    public bool HasQuestion => _asked.Count == 0 && !_new.IsEmpty;

    /// <summary>Takes a reader.</summary>
    /// <exception cref="RefusedException">There are too many.</exception>
    public void Add(Waiter reader)
    {
        if (Interlocked.Increment(ref _count) > Limits.ReadersWaiting)
        {
            Interlocked.Decrement(ref _count);
            throw new RefusedException(EtcdErrorTexts.TooManyRequests);
        }

        _new.Enqueue(reader);
    }

    /// <summary>Asks for those who have come, unless a question is open.</summary>
    public void Ask()
    {
        if (HasQuestion)
        {
            TakeNew();
            _firstAsked = _lastAsked + 1;
            AskAgain();
        }
    }

    /// <summary>Repeats the open question, since the leader has changed.</summary>
    public void AskAgain()
    {
        if (_asked.Count > 0)
        {
            // A refusal is like a lost message: the question is repeated.
            _ticksUnanswered = 0;
            _ = raft.ReadIndex(++_lastAsked);
        }
    }

    /// <summary>The leader has answered.</summary>
    public void OnAnswer(ReadState answer)
    {
        if (_asked.Count > 0 && answer.Context >= _firstAsked && answer.Context <= _lastAsked)
        {
            _confirmed.Enqueue((answer.Index, _asked));
            _asked = new(_asked.Count);
        }
    }

    /// <summary>Lets those continue for whom enough is applied.</summary>
    public void Release(long applied)
    {
        while (_confirmed.TryPeek(out (long Index, List<Waiter> Readers) first) && first.Index <= applied)
        {
            Answer(_confirmed.Dequeue().Readers, long.MaxValue, null);
        }
    }

    /// <summary>One unit of time has passed.</summary>
    /// <param name="since">Those who came before this timestamp have waited for too long.</param>
    /// <param name="repeatTicks">After how many a question counts as lost.</param>
    /// <param name="repeated">Counts those questions.</param>
    /// <returns>How many were refused.</returns>
    public int Tick(long since, int repeatTicks, Metrics.Figure repeated)
    {
        int refused = Refuse(since, EtcdErrorTexts.RequestTimedOut);
        if (++_ticksUnanswered >= repeatTicks)
        {
            repeated.Add(_asked.Count > 0 ? 1 : 0);
            AskAgain();
        }

        return refused;
    }

    /// <summary>Refuses all, since the member has stopped.</summary>
    public void Close()
    {
        TakeNew();
        Refuse(long.MaxValue, EtcdErrorTexts.ServerStopped);
    }

    private void TakeNew()
    {
        while (_new.TryDequeue(out Waiter? reader))
        {
            _asked.Add(reader);
        }
    }

    private int Refuse(long since, EtcdError error)
    {
        int refused = Answer(_asked, since, error);
        foreach ((_, List<Waiter> readers) in _confirmed)
        {
            refused += Answer(readers, since, error);
        }

        return refused;
    }

    private int Answer(List<Waiter> readers, long since, EtcdError? error)
    {
        int count = 0;
        for (; count < readers.Count && readers[count].Since < since; count++)
        {
            completions.Add(readers[count], error is null ? default : Outcome.Refused(error));
        }

        readers.RemoveRange(0, count);
        Interlocked.Add(ref _count, -count);
        return count;
    }
}
