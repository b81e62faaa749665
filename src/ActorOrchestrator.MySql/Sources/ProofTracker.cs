using System.Buffers.Binary;
using System.IO.Hashing;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Takes the proof of a log from its events, in their order. Pure.</summary>
/// <remarks>A transaction becomes the proof with its first rows or statement, because from there on a part of it may be
/// passed on. What a replica writes by itself to tables that nobody reads does not: its primary never gets that, and
/// would seem to have lost it.</remarks>
/// <param name="source">The server that is read.</param>
/// <param name="wants">Whether the rows of a table are read.</param>
/// <param name="first">The proof of the place where reading starts.</param>
internal sealed class ProofTracker(Func<SourceState> source, Func<TableMap, bool> wants, LogProof? first)
{
    /// <summary>Less than the smallest size at which a server cuts rows into events.</summary>
    private const int ContentBytes = 128;

    private BeginEvent? _begin;
    private TransactionProof? _open;
    private bool _isErrant;

    public LogProof? Proof { get; private set; } = first;

    /// <summary>Whether MariaDB's numbers jump here over transactions that the server has replicated without logging
    /// them. MySQL counts those as purged by itself.</summary>
    public bool FollowsUnlogged(BeginEvent begin)
    {
        if (begin is not { Gtid: MariaDbGtid next, Checkpoint.Gtids: MariaDbGtidSet read }
            || Proof is not TransactionProof
            || read.LastOf(next.Domain) is not { } last || next.Sequence <= last.Sequence + 1)
        {
            return false;
        }

        ServerProfile server = source().Server;
        var replicated = (MariaDbGtidSet)GtidSet.Parse(server.Flavor, server["gtid_slave_pos"]);
        ulong applied = replicated.LastOf(next.Domain)?.Sequence ?? 0;
        bool isPrimaryAgain = !server.LogsReplicated && applied < next.Sequence;
        bool logsSinceLater = last.ServerId == server.Id && next.ServerId != server.Id && !source().HasFilters;
        return last.Sequence < applied && (isPrimaryAgain || logsSinceLater);
    }

    public void See(BinlogEvent next)
    {
        switch (next)
        {
            case BeginEvent begin:
                (_begin, _open) = (begin, null);
                _isErrant = source().Replication.IsReplica && begin.ServerId == source().Server.Id;
                ProveByFile(begin.Checkpoint, beyond: 1);
                break;
            case RowsEvent rows:
                _isErrant = _isErrant && !wants(rows.Table);
                ProveByTransaction(rows.Timestamp, rows.Images.Data.Span);
                break;
            case QueryEvent query:
                ProveByTransaction(query.Timestamp, query.SqlBytes.Span);
                break;
            case CommitEvent commit:
                ProveByTransaction(null, []);
                ProveByFile(commit.Checkpoint, beyond: 0);
                break;
            default:
                break;
        }
    }

    private void ProveByFile(BinlogCheckpoint place, int beyond)
    {
        if (place is { Gtids: null, Position: { } at } && _begin is not null)
        {
            Proof = new FileProof(source().Server.Id, at.FileNumber, at.Offset + beyond, _begin.FileCreatedAt);
        }
    }

    /// <param name="time">Null for a transaction without content, whose time a replica does not keep.</param>
    /// <param name="content">Its first rows or statement.</param>
    private void ProveByTransaction(DateTimeOffset? time, ReadOnlySpan<byte> content)
    {
        if (_begin is not { Gtid: { } gtid, Checkpoint.Gtids: { } before })
        {
            return;
        }

        _open ??= Stamp(gtid, before, time, content[..Math.Min(content.Length, ContentBytes)]);
        if (!_isErrant)
        {
            Proof = _open;
        }
    }

    private TransactionProof Stamp(Gtid gtid, GtidSet before, DateTimeOffset? time, ReadOnlySpan<byte> content)
    {
        uint origin = GtidSet.OriginOf(gtid);
        (uint writer, ulong number) = gtid is MariaDbGtid own
            ? (own.ServerId, own.Sequence)
            : (0, (ulong)((MySqlGtid)gtid).Number);
        Span<byte> name = stackalloc byte[20];
        BinaryPrimitives.WriteUInt32LittleEndian(name, writer);
        BinaryPrimitives.WriteUInt64LittleEndian(name[4..], number);
        BinaryPrimitives.WriteInt64LittleEndian(name[12..], time?.ToUnixTimeSeconds() ?? 0);
        uint identity = XxHash32.HashToUInt32(name);
        if (before is MariaDbGtidSet domains)
        {
            (writer, number) = domains.LastOf(origin) is { } last ? (last.ServerId, last.Sequence) : (0, 0);
        }

        bool keepsTime = time is not null && source().Server["secure_timestamp"] is not "YES";
        return new TransactionProof(
            source().Server.Id, origin, writer, number, keepsTime ? identity : 0,
            XxHash32.HashToUInt32(content, (int)identity));
    }
}
