using System.Globalization;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Whether a server has the history that a checkpoint stands on.</summary>
internal abstract record Resumption
{
    /// <summary>It has.</summary>
    /// <param name="Start">Where to read from.</param>
    /// <param name="Proof">The one to store with it.</param>
    public sealed record Continues(BinlogCheckpoint Start, LogProof Proof) : Resumption
    {
        /// <summary>Origins of which the start has errant transactions that this server lacks.</summary>
        public ImmutableArray<uint> Foreign { get; init; } = [];

        /// <summary>A sentence about errant transactions that are passed over; null for none.</summary>
        public string? Warning { get; init; }
    }

    /// <summary>Not yet; it may catch up.</summary>
    /// <param name="Lacking">The transactions that it has to reach.</param>
    public sealed record Behind(GtidSet Lacking) : Resumption;

    /// <summary>It has another history, and never will have this one.</summary>
    /// <param name="Why">The end of a sentence about the server.</param>
    public sealed record Lost(string Why) : Resumption;
}

/// <summary>Answers "is this still my log?" before each dump (decision 0026).</summary>
/// <remarks>A log that is purged is not its business: the dump itself is refused then.</remarks>
internal sealed partial class LogHistory(SourceMonitor source)
{
    private const string Restored = "it was restored from a backup, or its binlog was reset or truncated";

    private ServerProfile Server => source.Server;

    private SqlSession Session => source.Session;

    [GeneratedRegex(@"#\d+", RegexOptions.None, 10_000)]
    private static partial Regex OwnerThread { get; }

    /// <summary>The proof for a place before which no transaction was read.</summary>
    /// <param name="session">The server.</param>
    /// <param name="position">On this server; null for the end of its log.</param>
    /// <param name="stop">Gives up.</param>
    public static async Task<LogProof> ProveAsync(SqlSession session, BinlogPosition? position, CancellationToken stop)
    {
        BinlogPosition at =
            position ?? (await session.Server.LogStatusAsync(session.TextsAsync, stop).ConfigureAwait(false)).End;
        long createdAt = await CreatedAtAsync(session, at.File, stop).ConfigureAwait(false);
        return new FileProof(session.Server.Id, at.FileNumber, at.Offset, createdAt);
    }

    /// <summary>A place with the GTIDs before it, on MariaDB. The server's own answer ends at an event that is larger
    /// than max_allowed_packet, but a dump has no such limit.</summary>
    public static async Task<BinlogCheckpoint> PlaceAsync(SqlSession session, BinlogPosition at, CancellationToken stop)
    {
        BinlogCheckpoint place = await session.Server.AtAsync(session.TextsAsync, at, stop).ConfigureAwait(false);
        var first = new BinlogPosition(at.File, 4);
        if (place.Gtids is not null
            || await session.Server.AtAsync(session.TextsAsync, first, stop).ConfigureAwait(false)
                is not { Gtids: { } gtids })
        {
            return place;
        }

        BinlogClient client = await ScanAsync(session, new BinlogCheckpoint(first, null), stop).ConfigureAwait(false);
        await using (client.ConfigureAwait(false))
        {
            while (await client.ReadAsync(stop).ConfigureAwait(false) is { } next
                && client.Checkpoint.Position is { } reached
                && reached.FileNumber == at.FileNumber && reached.Offset < at.Offset)
            {
                gtids = next is BeginEvent { Gtid: { } gtid } ? gtids.Add(gtid) : gtids;
            }
        }

        return new BinlogCheckpoint(at, gtids);
    }

    /// <summary>Under an id of its own: the reader's would disconnect the reader, or its successor.</summary>
    public static Task<BinlogClient> ScanAsync(SqlSession session, BinlogCheckpoint start, CancellationToken stop)
    {
        BinlogOptions options = session.Options with
        {
            ServerId = 0x8000_0000 | (uint)RandomNumberGenerator.GetInt32(int.MaxValue),
            StopAtEnd = true,
            ReconnectsMax = 0,
            AllowStatements = true,
        };
        return BinlogClient.ConnectAsync(options, start, stop);
    }

    /// <param name="stored">The checkpoint.</param>
    /// <param name="serverId">The server that its file and offset belong to.</param>
    /// <param name="proof">Null for a checkpoint that has none yet.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<Resumption> ResumeAsync(
        BinlogCheckpoint stored, long serverId, LogProof? proof, CancellationToken stop)
    {
        bool isSame = serverId == Server.Id;
        if (stored.Gtids is null ? !isSame : stored.Gtids.Flavor != Server.Flavor)
        {
            return new Resumption.Lost(stored.Gtids is null
                ? "it has another server_id, and the position has no GTIDs"
                : "it is a different kind of server");
        }

        BinlogPosition[] files = await FilesAsync(Session, stop).ConfigureAwait(false);
        if (proof is FileProof file)
        {
            if (file.ServerId != Server.Id || file.File < files[0].FileNumber)
            {
                proof = null;
            }
            else if (!await HasAsync(file, files, stop).ConfigureAwait(false))
            {
                return new Resumption.Lost($"its binlog file {file.File} is not the one that was read: {Restored}");
            }
        }

        BinlogCheckpoint start = isSame ? stored : stored with { Position = null };
        GtidVerdict verdict = new(start.Gtids);
        if (start.Gtids is { } gtids)
        {
            GtidExtent log = await ExtentAsync(files[0].File, stop).ConfigureAwait(false);
            verdict = await JudgeAsync(new GtidHistory(source.State, log, gtids, serverId, proof), stop)
                .ConfigureAwait(false);
        }

        if (verdict.Refusal is not null)
        {
            return verdict.Refusal;
        }

        proof ??= await ProveAsync(Session, start.Gtids is null ? start.Position : null, stop).ConfigureAwait(false);
        return new Resumption.Continues(start with { Gtids = verdict.Start }, proof)
        {
            Foreign = verdict.Foreign,
            Warning = verdict.Warning,
        };
    }

    private async Task<GtidVerdict> JudgeAsync(GtidHistory history, CancellationToken stop)
    {
        Sighting? seen = history.SearchFrom is { } from
            ? await SearchAsync(from, history, stop).ConfigureAwait(false)
            : null;
        GtidVerdict verdict = history.Judge(seen);

        // MariaDB's sets compare numbers alone. Only the server can tell that a number was given to another writer.
        return Server.IsMariaDb && verdict.Refusal is null && seen is not { IsSame: true }
            && !await AcceptsAsync(verdict.Start!, stop).ConfigureAwait(false)
                ? history.Diverged()
                : verdict;
    }

    /// <returns>Null if the log does not have the transaction of the proof, or no longer.</returns>
    private async Task<Sighting?> SearchAsync(GtidSet from, GtidHistory history, CancellationToken stop)
    {
        try
        {
            BinlogClient client = await ScanAsync(Session, new(null, from), stop).ConfigureAwait(false);
            await using (client.ConfigureAwait(false))
            {
                SourceState state = source.State with { Replication = Replication.None };
                var tracker = new ProofTracker(() => state, _ => true, null);
                Gtid? found = null;
                while (await client.ReadAsync(stop).ConfigureAwait(false) is { } next)
                {
                    if (found is null && next is BeginEvent { Gtid: { } gtid } && history.IsSought(gtid))
                    {
                        found = gtid;
                    }

                    if (found is not null)
                    {
                        tracker.See(next);
                    }

                    if (tracker.Proof is TransactionProof theirs)
                    {
                        return new Sighting(found!, history.Sought!.IsSameAs(theirs));
                    }
                }
            }
        }
        catch (BinlogException refused) when (refused.Kind is BinlogErrorKind.LogPurged or BinlogErrorKind.InvalidStart)
        {
            // The GTIDs decide alone then.
        }

        return null;
    }

    private async Task<bool> AcceptsAsync(GtidSet start, CancellationToken stop)
    {
        try
        {
            BinlogClient client = await ScanAsync(Session, new(null, start), stop).ConfigureAwait(false);
            await using (client.ConfigureAwait(false))
            {
                // A GTID that is missing in the middle of a file is found when the server comes past its number.
                await client.ReadAllAsync(stop).AnyAsync(next => next is BeginEvent, stop).ConfigureAwait(false);
                return true;
            }
        }
        catch (BinlogException refused) when (refused.Kind is BinlogErrorKind.LogPurged or BinlogErrorKind.InvalidStart)
        {
            return refused.Kind is BinlogErrorKind.LogPurged;
        }
    }

    /// <summary>After a change of the base name, several files have the same number.</summary>
    private async Task<bool> HasAsync(FileProof proof, BinlogPosition[] files, CancellationToken stop)
    {
        foreach (BinlogPosition file in files.Where(one => one.FileNumber == proof.File && one.Offset >= proof.Offset))
        {
            if (await CreatedAtAsync(Session, file.File, stop).ConfigureAwait(false) == proof.CreatedAt)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The end of each binlog file, oldest first.</summary>
    public static async Task<BinlogPosition[]> FilesAsync(SqlSession session, CancellationToken stop) =>
    [
        .. (await session.TextsAsync("SHOW BINARY LOGS", stop).ConfigureAwait(false))
            .Select(row => new BinlogPosition(row[0], long.Parse(row[1], CultureInfo.InvariantCulture))),
    ];

    /// <summary>When a binlog file was created, in Unix seconds.</summary>
    public static async Task<long> CreatedAtAsync(SqlSession session, string file, CancellationToken stop)
    {
        BinlogClient client = await ScanAsync(session, new(new BinlogPosition(file, 4), null), stop)
            .ConfigureAwait(false);
        await using (client.ConfigureAwait(false))
        {
            return client.FileCreatedAt;
        }
    }

    private async Task<GtidExtent> ExtentAsync(string firstFile, CancellationToken stop)
    {
        GtidSet Parse(string text) => GtidSet.Parse(Server.Flavor, text);
        if (Server.IsMariaDb)
        {
            BinlogCheckpoint first = await Server.AtAsync(Session.TextsAsync, new BinlogPosition(firstFile, 4), stop)
                .ConfigureAwait(false);
            string[] ends = (await Session.TextsAsync("SELECT @@GLOBAL.gtid_binlog_pos, @@GLOBAL.gtid_slave_pos", stop)
                .ConfigureAwait(false))[0];
            return new GtidExtent(Parse(ends[0]), first.Gtids ?? Parse(""), Parse(ends[1]));
        }

        // A transaction is sent before it counts as executed. Until then it is owned, so that is read first.
        string owned = await Session.ScalarAsync("SELECT @@GLOBAL.gtid_owned", stop).ConfigureAwait(false);
        string[] sets = (await Session.TextsAsync("SELECT @@GLOBAL.gtid_executed, @@GLOBAL.gtid_purged", stop)
            .ConfigureAwait(false))[0];
        return new GtidExtent(Parse($"{sets[0]},{OwnerThread.Replace(owned, "")}"), Parse(sets[1]), Parse(""));
    }
}
