using ActorOrchestrator.MySql.Events;

namespace ActorOrchestrator.MySql.Settling;

/// <summary>Finds out which logged rows were rolled back. It sees each event of a transaction once, numbered from 0.
/// </summary>
/// <remarks>Servers log such rows if the transaction also touched a temporary or non-transactional table, and for
/// every prepared XA transaction.</remarks>
internal sealed class Outcomes(ILogScope scope)
{
    private const long Never = long.MaxValue;

    private readonly Dictionary<string, long> _savepoints = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, (long First, long Last)> _prepared = new(StringComparer.Ordinal);
    private readonly PriorityQueue<long, long> _undone = new();
    private long _firstRows = Never;
    private long _firstDoubt = Never;
    private long _firstPrepared = Never;
    private long _undoneUntil = -1;
    private long _released = -1;
    private string? _xid;

    /// <summary>How many events it has seen.</summary>
    public long Seen { get; private set; }

    /// <summary>Events before this one have a known outcome.</summary>
    public long Settled => Math.Min(Likely, _firstRows);

    /// <summary>Events before this one can only be undone by the rollback of a whole plain transaction, which servers
    /// hardly ever log.</summary>
    public long Likely => Math.Min(Seen, Math.Min(_firstDoubt, _firstPrepared));

    /// <summary>The oldest undecided XA transaction with moved rows; null for none.</summary>
    public string? Awaited => _prepared.Count is 0 ? null : _prepared.MinBy(each => each.Value.First).Key;

    public void See(BinlogEvent next)
    {
        long number = Seen++;
        switch (next)
        {
            case RowsEvent rows when scope.Wants(rows.Table):
                _firstRows = Math.Min(_firstRows, number);
                _firstDoubt = _xid is null ? _firstDoubt : Math.Min(_firstDoubt, number);
                break;
            case SavepointEvent { IsRollback: false } savepoint:
                _savepoints[savepoint.Name] = number;
                _firstDoubt = Math.Min(_firstDoubt, number);
                break;
            case SavepointEvent rollback:
                Undo(_savepoints.TryGetValue(rollback.Name, out long first)
                    ? (first, number)
                    : throw scope.Refused(next, "rolls back to a savepoint that is not in the binlog"));
                break;
            case XaEvent { Step: XaStep.Start } start:
                _xid = start.Xid;
                break;
            case XaEvent { Step: XaStep.Commit or XaStep.Rollback } decision:
                Decide(decision);
                break;
            case CommitEvent commit:
                End(commit, number);
                break;
            default:
                break;
        }

        if (_savepoints.Count + _undone.Count + _prepared.Count > Limits.SavepointsMax)
        {
            throw scope.Refused(next, "has more savepoints and rollbacks than can be tracked");
        }
    }

    /// <summary>Whether an event counts. Asked once for each, in their order.</summary>
    public bool Release(long number, BinlogEvent next)
    {
        _released = number;
        while (_undone.TryPeek(out _, out long first) && first <= number)
        {
            _undoneUntil = Math.Max(_undoneUntil, _undone.Dequeue());
        }

        return number > _undoneUntil || next is not RowsEvent;
    }

    private void Decide(XaEvent decision)
    {
        if (_prepared.Remove(decision.Xid, out (long First, long Last) rows) && decision.Step is XaStep.Rollback)
        {
            Undo(rows);
        }

        _firstPrepared = Awaited is { } oldest ? _prepared[oldest].First : Never;
    }

    private void End(CommitEvent commit, long number)
    {
        if (_firstRows is not Never && commit.Outcome is not TransactionOutcome.Committed)
        {
            if (_firstRows <= _released)
            {
                throw scope.Refused(commit, "was not committed, but is so large that a part was already delivered");
            }

            if (commit.Outcome is TransactionOutcome.Prepared)
            {
                _prepared[_xid ?? throw scope.Refused(commit, "is prepared without an XA id")] = (_firstRows, number);
                _firstPrepared = Math.Min(_firstPrepared, _firstRows);
            }
            else
            {
                Undo((_firstRows, number));
            }
        }

        _savepoints.Clear();
        (_firstRows, _firstDoubt, _xid) = (Never, Never, null);
    }

    private void Undo((long First, long Last) range) => _undone.Enqueue(range.Last, range.First);
}
