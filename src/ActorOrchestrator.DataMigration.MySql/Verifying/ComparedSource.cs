using System.Globalization;
using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Checking;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>A source of a comparison: its server, its tables and its log.</summary>
internal sealed class ComparedSource(SubtaskConfig config, ComparedServer server)
{
    public SubtaskConfig Config => config;

    public ComparedServer Server => server;

    /// <summary>Its readable tables as they were listed last, and where they go.</summary>
    public RoutedTables Tables { get; private set; } = new(config, []);

    /// <summary>What the task selects, and the account could not read at some listing. An entry stays after a grant,
    /// because the comparison that is under way has skipped those tables.</summary>
    public ImmutableArray<UnreadableScope> Unreadable { get; private set; } = [];

    /// <summary>The server's estimates.</summary>
    public Dictionary<TableName, long> Rows { get; private set; } = [];

    public bool FollowsLog => config.Mode is TaskMode.All or TaskMode.Incremental;

    public async Task ListAsync(CancellationToken stop)
    {
        List<string[]> rows = await server.QueryAsync(
            "SELECT TABLE_SCHEMA,TABLE_NAME,IFNULL(TABLE_ROWS,0) FROM information_schema.TABLES "
            + "WHERE TABLE_TYPE IN ('BASE TABLE','SYSTEM VERSIONED') "
            + "AND TABLE_SCHEMA NOT IN ('mysql','information_schema','performance_schema','sys')",
            stop).ConfigureAwait(false);
        Rows = rows.ToDictionary(
            row => new TableName(row[0], row[1]), row => long.Parse(row[2], CultureInfo.InvariantCulture));
        var listed = new RoutedTables(config, [.. Rows.Keys.Order()]);
        var probe = new ReadAccessProbe(server, listed, await server.GrantsAsync(stop).ConfigureAwait(false));
        ImmutableArray<UnreadableScope> found = await probe.RunAsync(stop).ConfigureAwait(false);
        Unreadable = [.. found.UnionBy(Unreadable, scope => scope.Advice, StringComparer.Ordinal)];
        Tables = new RoutedTables(config, [.. listed.All.Except(found.SelectMany(scope => scope.Tables))]);
    }

    /// <summary>Where its log ends now.</summary>
    public async Task<LogPlace> EndAsync(CancellationToken stop) =>
        new(server.Profile.Id, await server.LogEndAsync(stop).ConfigureAwait(false));

    /// <summary>Opens its log for reading to the end. On another server than that of the place, only GTIDs count.
    /// </summary>
    /// <returns>Null if there are none then.</returns>
    /// <exception cref="BinlogException">It cannot be read from there.</exception>
    public async Task<BinlogClient?> ScanAsync(LogPlace from, CancellationToken stop)
    {
        // Not the task's id: the server would disconnect its subtask.
        uint id = (uint)RandomNumberGenerator.GetInt32(1 << 30, int.MaxValue);
        BinlogOptions options = ReplicationOptions.Of(config.From.Server!, id) with
        {
            StopAtEnd = true,
            ReconnectsMax = 0,
            AllowStatements = true,
        };
        BinlogCheckpoint start = from.ServerId == server.Profile.Id && from.At.Position is not null
            ? from.At with { Gtids = null }
            : from.At with { Position = null };
        return start is (null, null)
            ? null
            : await BinlogClient.ConnectAsync(options, start, stop).ConfigureAwait(false);
    }
}

/// <summary>A place between two transactions in the log of a source.</summary>
/// <param name="ServerId">The server whose file and offset it has.</param>
/// <param name="At">With GTIDs if there are any.</param>
internal sealed record LogPlace(long ServerId, BinlogCheckpoint At)
{
    /// <summary>Reads what <see cref="ToString"/> writes.</summary>
    public static LogPlace Parse(string text)
    {
        string[] parts = text.Split(' ', 2);
        return new LogPlace(long.Parse(parts[0], CultureInfo.InvariantCulture), BinlogCheckpoint.Parse(parts[1]));
    }

    /// <summary>The beginning of the transaction that a position of a subtask lies in.</summary>
    /// <returns>Null for a position in a full copy.</returns>
    public static LogPlace? Of(LogPosition position, ServerFlavor flavor)
    {
        if (position.Note.Split('-')[0] is not [var how and ('g' or 'f'), .. var id]
            || !long.TryParse(id, CultureInfo.InvariantCulture, out long server))
        {
            return null;
        }

        return new LogPlace(server, new BinlogCheckpoint(
            position.File is "" ? null : new BinlogPosition(position.File, position.Offset),
            how is 'g' && GtidSet.TryParse(flavor, position.Gtid, out GtidSet? gtids) ? gtids : null));
    }

    /// <summary>Whether all transactions before another place are before this one.</summary>
    public bool Covers(LogPlace other) =>
        (At.Gtids is { IsEmpty: false } own && other.At.Gtids is { IsEmpty: false } its && own.Contains(its))
        || (ServerId == other.ServerId && At.Position >= other.At.Position);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{ServerId} {At}");
}
