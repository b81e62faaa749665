using System.IO.Hashing;
using System.Runtime.InteropServices;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>A dump cannot start inside a transaction. After a reconnect this drops the events that the caller has,
/// and checks by a hash that they are the same: another server may order or split them differently.</summary>
internal sealed class ReplayFilter
{
    private readonly XxHash3 _hash = new();
    private Gtid? _gtid;
    private long _seen;
    private long _delivered;
    private ulong _deliveredHash;

    public void Restart()
    {
        _deliveredHash = _seen == _delivered ? _hash.GetCurrentHashAsUInt64() : _deliveredHash;
        _seen = 0;
        _hash.Reset();
    }

    /// <summary>Whether the caller has yet to get the event; null is the end of the log.</summary>
    public bool IsNew(BinlogEvent? next)
    {
        bool isReplay = _seen < _delivered;
        switch (next)
        {
            case HeartbeatEvent:
                return true;
            case RotateEvent:
            case IncidentEvent when _seen == 0:
                return !isReplay;
            case CommitEvent or null:
                _delivered = isReplay ? throw Changed() : 0;
                Restart();
                return true;
            case BeginEvent begin:
                _gtid = isReplay && begin.Gtid != _gtid ? throw Changed() : begin.Gtid;
                break;
            case RowsEvent rows:
                _hash.Append([(byte)rows.Change]);
                _hash.Append(MemoryMarshal.AsBytes(rows.Table.Schema.AsSpan()));
                _hash.Append(MemoryMarshal.AsBytes(rows.Table.Name.AsSpan()));
                _hash.Append(rows.Images.Data.Span);
                break;
            default:
                _hash.Append(next is QueryEvent query ? query.SqlBytes.Span : [0xff]);
                break;
        }

        if (++_seen == _delivered && _hash.GetCurrentHashAsUInt64() != _deliveredHash)
        {
            throw Changed();
        }

        _delivered = Math.Max(_delivered, _seen);
        return !isReplay;
    }

    private static BinlogException Changed() => new(
        BinlogErrorKind.TransactionChanged,
        "After a reconnect the server sent other events for the transaction that was half read. Discard that "
            + "transaction, and connect again at the last checkpoint.");
}
