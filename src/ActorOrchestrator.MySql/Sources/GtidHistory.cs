using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>The GTIDs of a server.</summary>
/// <param name="Logged">All that it has written to its log; on MySQL also what it has applied without that.</param>
/// <param name="Purged">Those of them that it cannot send.</param>
/// <param name="Replicated">MariaDB: what it has applied as a replica.</param>
internal sealed record GtidExtent(GtidSet Logged, GtidSet Purged, GtidSet Replicated);

/// <summary>The transaction that a log has in the place of a proof's.</summary>
/// <param name="Gtid">Its GTID.</param>
/// <param name="IsSame">Null if the two cannot be compared.</param>
internal sealed record Sighting(Gtid Gtid, bool? IsSame);

/// <summary>What <see cref="GtidHistory"/> decides: the parts of a <see cref="Resumption.Continues"/>, or a refusal.
/// </summary>
internal sealed record GtidVerdict(GtidSet? Start, Resumption? Refusal = null)
{
    public ImmutableArray<uint> Foreign { get; init; } = [];

    public string? Warning { get; init; }
}

/// <summary>Compares the GTIDs of a checkpoint with those of a server. Pure.</summary>
/// <remarks>
/// <para>The server has to have all that was read, and the last of it has to be the same transaction.</para>
/// <para>Errant transactions, which one replica has written by itself, are the exception in both directions. Those
/// that the server has purged are passed over if its log still reaches back to something that was read, since it wrote
/// them before it had caught up with the checkpoint. Those that it lacks are passed over if it has the last
/// transaction, which the former server had behind them.</para>
/// </remarks>
internal sealed class GtidHistory
{
    private readonly SourceState _source;
    private readonly GtidExtent _log;
    private readonly GtidSet _read;
    private readonly long _readFrom;
    private readonly GtidSet _purgedErrant;

    /// <param name="source">The server.</param>
    /// <param name="log">Its GTIDs.</param>
    /// <param name="read">Those of the checkpoint.</param>
    /// <param name="readFrom">The id of the server that the checkpoint was taken on.</param>
    /// <param name="proof">That of the checkpoint.</param>
    public GtidHistory(SourceState source, GtidExtent log, GtidSet read, long readFrom, LogProof? proof)
    {
        (_source, _log, _read, _readFrom, Sought) = (source, log, read, readFrom, proof as TransactionProof);
        bool reachesBack = read.Origins.Select(read.Only).Any(part => Has(part) && !log.Purged.Contains(part));
        _purgedErrant = log.Purged.Only(origin => !IsSame && reachesBack
            && (read.Only(origin).IsEmpty || origin == OwnOrigin) && !read.Contains(log.Purged.Only(origin)));
    }

    public TransactionProof? Sought { get; }

    /// <summary>From where a dump begins with the sought transaction; null if the server cannot have it.</summary>
    public GtidSet? SearchFrom => (Sought, Start) switch
    {
        ({ } sought, MySqlGtidSet start) when HasSought => start.Without(sought.Origin, (long)sought.Number),
        ({ } sought, MariaDbGtidSet start) => sought.Number is 0
            ? start.Only(domain => domain != sought.Origin)
            : start.Add(new MariaDbGtid(sought.Origin, sought.Writer, sought.Number)),
        _ => null,
    };

    private bool IsSame => _readFrom == _source.Server.Id;

    private GtidSet Start => _read.Union(_purgedErrant);

    private uint? OwnOrigin => Guid.TryParse(_source.Server["server_uuid"], out Guid own) && !_source.Server.IsMariaDb
        ? GtidSet.OriginOf(new MySqlGtid(own, "", 1))
        : null;

    /// <summary>The checkpoint may lie inside the sought transaction, so its GTIDs need not have it.</summary>
    private bool HasSought => (Sought, _log.Logged) switch
    {
        (null, _) => true,
        ({ } sought, MySqlGtidSet logged) => !logged.Equals(logged.Without(sought.Origin, (long)sought.Number)),
        ({ } sought, _) => Has(GtidSet.Empty(ServerFlavor.MariaDb)
            .Add(new MariaDbGtid(sought.Origin, sought.Writer, sought.Number + 1))),
    };

    public bool IsSought(Gtid gtid) => GtidSet.OriginOf(gtid) == Sought?.Origin
        && (gtid is not MySqlGtid own || (ulong)own.Number == Sought.Number);

    /// <param name="seen">What a dump from <see cref="SearchFrom"/> has shown; null for nothing.</param>
    public GtidVerdict Judge(Sighting? seen)
    {
        if (seen is { IsSame: false })
        {
            return Lost($"its transaction {seen.Gtid} is not the one that was read: "
                + (IsSame ? "it was restored from a backup, or its binlog was reset" : "it was promoted without it"));
        }

        GtidSet start = seen is { IsSame: true } ? BehindErrantTail(seen.Gtid) : Start;
        GtidSet lacking = start.Only(origin => !Has(start.Only(origin)));
        GtidSet foreign =
            lacking.Only(origin => seen is { IsSame: true } && origin != Sought!.Origin && origin != OwnOrigin);
        if (!foreign.Equals(lacking) || (seen is null && !HasSought))
        {
            return Lacks(lacking.IsEmpty ? _read : lacking);
        }

        if (!IsSame && !_source.Server.LogsReplicated && !_read.Contains(_log.Replicated))
        {
            return Lost($"it has replicated up to {_log.Replicated} without logging that");
        }

        return new GtidVerdict(start)
        {
            Foreign = [.. foreign.Origins],
            Warning = IsSame || _purgedErrant.Union(foreign) is not { IsEmpty: false } errant
                ? null
                : $"It and the former server differ in errant transactions of {errant}, which are skipped.",
        };
    }

    /// <summary>For a start that the server itself has refused.</summary>
    public GtidVerdict Diverged() => _source.Replication.IsStarted
        ? new GtidVerdict(null, new Resumption.Behind(_read))
        : Lost($"it has other transactions in the place of {_read}");

    private static GtidVerdict Lost(string why) => new(null, new Resumption.Lost(why));

    private bool Has(GtidSet part) => _log.Logged.Contains(part) || _log.Replicated.Contains(part);

    /// <summary>In MariaDB's sets, what a replica has written behind the proof takes the place of the proof.</summary>
    private GtidSet BehindErrantTail(Gtid proved) =>
        !IsSame && proved is MariaDbGtid gtid && ((MariaDbGtidSet)_read).LastOf(gtid.Domain) is { } last
        && last.ServerId == _readFrom && last.ServerId != gtid.ServerId && last.Sequence > gtid.Sequence
            ? Start.Add(gtid)
            : Start;

    /// <summary>Waiting is safe, since the proof is asked for each time. It is of no use if the server has lost the
    /// transactions, or has gone its own way.</summary>
    private GtidVerdict Lacks(GtidSet lacking) => this switch
    {
        _ when _source.Replication.IsStarted => new(null, new Resumption.Behind(lacking)),
        _ when IsSame => Lost($"it lacks transactions of {lacking} that were read from it: it was restored from a "
            + "backup, or its binlog was reset or truncated"),
        _ when HasTakenOver(lacking) => Lost($"it was promoted without transactions of {lacking} that were read"),
        _ => new(null, new Resumption.Behind(lacking)),
    };

    private bool HasTakenOver(GtidSet lacking)
    {
        if (_log.Logged is not MariaDbGtidSet logged)
        {
            return OwnOrigin is { } own && !Start.Contains(_log.Logged.Only(own))
                && lacking.Origins.Any(origin => !_log.Logged.Only(origin).IsEmpty);
        }

        // It has been a replica, and has written since.
        return ((MariaDbGtidSet)lacking).Lasts.Any(read =>
            logged.LastOf(read.Domain) is { } own && own.ServerId == _source.Server.Id
            && ((MariaDbGtidSet)_log.Replicated).LastOf(read.Domain)?.Sequence < own.Sequence);
    }
}
