using System.Globalization;
using System.Security.Cryptography;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Following;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Tables;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>Takes one snapshot, makes sure that it adds up with the log, and says what to read from it.</summary>
internal sealed class CopyPlanner(SourceScope scope, MySqlConnection control, ServerProfile server) : IAsyncDisposable
{
    // The other tables wait while a round of a late copy is loaded, so it takes about a second.
    private const int LateRows = 100_000;
    private const int LateBytes = 32 << 20;
    private const int LateTables = 50;

    /// <summary>Rows that pay for one more ALTER TABLE.</summary>
    private const int MinRowsToDefer = 1_000;

    private readonly UpstreamTables _upstream = new(scope, control);
    private readonly string _id = RandomNumberGenerator.GetHexString(16);
    private UpstreamSnapshot? _snapshot;

    private int MaxReaders => scope.Config.Settings.DumpThreads ?? SourceLimits.CopyConnections;

    /// <summary>Of all moved tables.</summary>
    public static Task<CopyPlan> FirstAsync(SourceScope scope, CancellationToken stop) =>
        PlanAsync(scope, planner => planner.FirstAsync(stop), stop);

    /// <summary>Of pending tables, at or behind the position of the log. With <c>countsAll</c> its estimate has the
    /// tables of later rounds too.</summary>
    public static Task<CopyPlan> NextAsync(
        SourceScope scope, IReadOnlyList<LoadUnit> units, LogFollower log, bool countsAll, CancellationToken stop) =>
        PlanAsync(scope, planner => planner.NextAsync(units, log, countsAll, stop), stop);

    /// <summary>Closes a snapshot that has led to no plan.</summary>
    public ValueTask DisposeAsync() => _snapshot?.DisposeAsync() ?? default;

    private static async Task<CopyPlan> PlanAsync(
        SourceScope scope, Func<CopyPlanner, Task<CopyPlan>> plan, CancellationToken stop)
    {
        using MySqlConnection control = await scope.OpenAsync(stop).ConfigureAwait(false);
        ServerProfile server = await ServerProfile.ReadAsync(control.RunAsync, stop).ConfigureAwait(false);
        var planner = new CopyPlanner(scope, control, server);
        try
        {
            return await plan(planner).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            await planner.DisposeAsync().ConfigureAwait(false);

            if (failure is MySqlException changed && TableChunk.MeansDdl(changed.ErrorCode))
            {
                throw CopyJob.Restart($"a DDL changed a table before it was read ({changed.Message})", changed);
            }

            throw;
        }
    }

    private static TableName Folded(TableName name) =>
        new(name.Schema.ToUpperInvariant(), name.Table.ToUpperInvariant());

    /// <summary>A row of a later time can collide with one that an earlier round has loaded.</summary>
    private static bool HasSecondKey(TableDefinition table) => table.Schema.Indexes.Count(index => index.IsUnique) > 1;

    private static long LimitOf(UpstreamTable table) =>
        Math.Clamp(LateBytes / Math.Max(1, table.RowBytes), 1, LateRows);

    private async Task<CopyPlan> FirstAsync(CancellationToken stop)
    {
        UpstreamSnapshot snapshot = _snapshot = new UpstreamSnapshot(scope, server);
        ImmutableArray<UpstreamTable> before = await _upstream.ListAsync(stop).ConfigureAwait(false);
        await snapshot.TakeAsync(control, before, MaxReaders, stop).ConfigureAwait(false);
        ImmutableArray<UpstreamTable> tables = await _upstream.ListAsync(stop).ConfigureAwait(false);
        if (!tables.Select(now => (now.Name, now.HasSnapshots))
            .SequenceEqual(before.Select(old => (old.Name, old.HasSnapshots))))
        {
            throw CopyJob.Restart("a table was created or dropped as it began");
        }

        Dictionary<TableName, TableDefinition> definitions =
            await _upstream.DescribeAsync(tables, stop).ConfigureAwait(false);
        var round = new CopyRound(_id, LogPosition.Start, definitions) { Rows = tables.Sum(table => table.Rows) };
        BinlogCheckpoint? place =
            scope.FollowsLog || (snapshot.IsExact && _upstream.CanBeFollowed) ? snapshot.Place : null;
        if (place is null)
        {
            scope.Warn("The full copy has no position in the binlog, so it starts over if its dump is interrupted, and "
                + "no incremental task can continue from it.");
        }
        else
        {
            SnapshotScan scan = await SnapshotScan.ReadAsync(scope, control, snapshot, place, scope.Moves, stop)
                .ConfigureAwait(false);
            CheckWithoutLock(snapshot, definitions);
            round = round with
            {
                Note = snapshot.IsExact ? "" : scan.Behind.ToString(CultureInfo.InvariantCulture),
                Position = await LogEntry.FirstAtAsync(scope, place, server.Id, stop).ConfigureAwait(false),
            };
        }

        bool hasRounds = place is not null && await CanHaveRoundsAsync(stop).ConfigureAwait(false);
        if (hasRounds)
        {
            List<TableName> large = await LargeTablesAsync(tables, definitions, stop).ConfigureAwait(false);
            round = round with { LargeTables = [.. large] };
        }

        List<LoadUnit> units = LoadOrder.Of(definitions.ToDictionary(table => table.Key, table => table.Value.Schema));
        var plan = new CopyPlan(server, snapshot, round, place?.Position) { HasRounds = hasRounds };
        return await WithChunksAsync(plan, units, tables.ToDictionary(table => table.Name), stop).ConfigureAwait(false);
    }

    private async Task<CopyPlan> NextAsync(
        IReadOnlyList<LoadUnit> pending, LogFollower log, bool countsAll, CancellationToken stop)
    {
        if (server.Id != log.Server.Id)
        {
            throw LogEntry.AnotherServer(scope);
        }

        bool isLate = scope.IsLate(pending);
        (List<LoadUnit> units, ImmutableArray<UpstreamTable> tables) =
            await ChooseAsync(pending, isLate, stop).ConfigureAwait(false);
        ImmutableArray<UpstreamTable> later = await _upstream
            .ListAsync(countsAll ? pending.Skip(units.Count).SelectMany(unit => unit.Tables) : [], stop)
            .ConfigureAwait(false);
        Dictionary<TableName, TableDefinition> definitions =
            await _upstream.DescribeAsync(tables, stop).ConfigureAwait(false);

        // A late copy has many rounds, and should not stop the writers for each.
        UpstreamSnapshot snapshot = _snapshot = new UpstreamSnapshot(scope, server)
        {
            IsLater = true,
            AvoidsLock = isLate && WhyLock(definitions) is null && !definitions.Values.Any(HasSecondKey),
        };
        await snapshot.TakeAsync(control, tables, isLate ? 1 : MaxReaders, stop).ConfigureAwait(false);
        CheckWithoutLock(snapshot, definitions);
        HashSet<TableName> names =
            [.. definitions.Keys.SelectMany(name => new[] { name, name with { Table = "" } }).Select(Folded)];
        SnapshotScan scan = await SnapshotScan
            .ReadAsync(scope, control, snapshot, log.Place, name => names.Contains(Folded(name)), stop)
            .ConfigureAwait(false);
        if (scan.Before is 0 && !await IsAtAsync(log, snapshot, stop).ConfigureAwait(false))
        {
            throw CopyJob.Restart("the binlog had transactions that were not visible to queries yet");
        }

        long transaction = log.Position.Transaction + scan.Before;
        bool overlaps = !snapshot.IsExact && scan.HasRowsBehind;
        bool mayCollide =
            overlaps && definitions.Any(table => HasSecondKey(table.Value) && scope.PendingOf(table.Key)!.IsBegun);
        var round = new CopyRound(_id, new LogPosition { Transaction = transaction }, definitions)
        {
            Note = overlaps ? (transaction - 1 + scan.Behind).ToString(CultureInfo.InvariantCulture) : "",
            SafeUntil = mayCollide ? new LogPosition(CopyReader.Part, long.MaxValue) : default,
            Rows = tables.Concat(later).Sum(table => table.Rows),
            Time = isLate ? scope.Time.GetUtcNow().ToUnixTimeMilliseconds() : 0,
        };
        var plan = new CopyPlan(server, snapshot, round, snapshot.Place!.Position)
        {
            HasRounds = true,
            IsLate = isLate,
            Reached = scan.Reached,
        };
        return await WithChunksAsync(plan, units, tables.ToDictionary(table => table.Name), stop).ConfigureAwait(false);
    }

    /// <summary>Whether a snapshot that has nothing behind the log's position has all before it. Servers send a
    /// transaction before they show it, with semi-synchronous replication long before.</summary>
    private async Task<bool> IsAtAsync(LogFollower log, UpstreamSnapshot snapshot, CancellationToken stop)
    {
        BinlogCheckpoint place = snapshot.Place!;
        if (log.Position.Step > 0)
        {
            return false;
        }

        if (!snapshot.IsExact)
        {
            return !GtidSet.TryParse(server.Flavor, log.Position.Gtid, out GtidSet? read)
                || place.Gtids!.Contains(read.Only(place.Gtids.Origins.Contains));
        }

        if (log.Place.Gtids is { } gtids)
        {
            // Under a lock, MySQL has committed all that it has logged of these tables.
            if (server.IsMariaDb && await scope.ScanAsync(place, stop)
                .AnyAsync(next => next is BeginEvent { Gtid: { } gtid } && gtids.Contains(gtid), stop)
                .ConfigureAwait(false))
            {
                return false;
            }

            // This spares the server the search for these GTIDs in the next round.
            log.Place = new BinlogCheckpoint(place.Position, null);
        }

        return log.Place.Position <= place.Position;
    }

    private async Task<(List<LoadUnit>, ImmutableArray<UpstreamTable>)> ChooseAsync(
        IReadOnlyList<LoadUnit> pending, bool isLate, CancellationToken stop)
    {
        List<LoadUnit> units = [];
        List<UpstreamTable> tables = [];
        double filled = 0;
        foreach (LoadUnit unit in pending.TakeWhile(_ => !isLate || (filled < 1 && tables.Count < LateTables)))
        {
            ImmutableArray<UpstreamTable> found = await _upstream.ListAsync(unit.Tables, stop).ConfigureAwait(false);
            if (unit.Tables.Except(found.Select(table => table.Name)).ToArray() is [var gone, ..])
            {
                throw CopyJob.Restart($"the account no longer sees {gone}. Unless it was dropped, exclude it");
            }

            units.Add(unit);
            tables.AddRange(found);
            filled += found.Sum(table => (double)table.Rows / LimitOf(table));
        }

        return (units, [.. tables]);
    }

    private async Task<CopyPlan> WithChunksAsync(
        CopyPlan plan, List<LoadUnit> units, Dictionary<TableName, UpstreamTable> tables, CancellationToken stop)
    {
        List<TableChunk> chunks = [];
        foreach ((LoadUnit unit, TableName name) in units.SelectMany(unit => unit.Tables, (unit, name) => (unit, name)))
        {
            TableDefinition definition = plan.Round.Tables[name];
            bool canContinue = plan.HasRounds && !unit.HasCycle && !tables[name].IsInMemory
                && TableKey.Of(definition.Schema).HasRanges(server.IsMariaDb);
            ImmutableArray<KeyColumn> key = canContinue ? CopyKey.Of(definition.Schema) : [];
            ImmutableArray<LoadedValue> after = plan.Snapshot.IsLater ? scope.PendingOf(name)!.After : [];
            if (!after.IsEmpty && !after.Select(part => part.Column).SequenceEqual(key))
            {
                throw CopyJob.Restart($"the key of {name} has changed", spoiled: name);
            }

            var table = new PlannedTable(tables[name], definition, unit, key)
            {
                After = after,
                Limit = plan.IsLate && !key.IsEmpty ? LimitOf(tables[name]) : null,
            };
            chunks.AddRange(await table.SplitAsync(control, stop).ConfigureAwait(false));
        }

        return plan with { Chunks = [.. chunks] };
    }

    /// <summary>A task that only copies has not been checked for its log, and its shards do not wait for DDLs.
    /// </summary>
    private async Task<bool> CanHaveRoundsAsync(CancellationToken stop)
    {
        if (scope.Tracker is not ICopyTracker { TakesRounds: true }
            || scope.Config is not ({ Mode: TaskMode.All } or { Mode: TaskMode.Full, ShardMode: ShardMode.None }))
        {
            return false;
        }

        try
        {
            if (!scope.FollowsLog)
            {
                ServerWatch watch = await ServerWatch.OpenAsync(scope, stop).ConfigureAwait(false);
                await watch.DisposeAsync().ConfigureAwait(false);
            }

            return scope.FollowsLog || scope.Gaps is LogGaps.None;
        }
        catch (RunnerException unfit) when (!unfit.IsPassing)
        {
            scope.Warn(
                "The task cannot follow this server's binlog, so its copy starts over if the dump is interrupted.");
            return false;
        }
    }

    /// <summary>The server's estimate can be a day old.</summary>
    private async Task<List<TableName>> LargeTablesAsync(
        ImmutableArray<UpstreamTable> tables, Dictionary<TableName, TableDefinition> definitions,
        CancellationToken stop)
    {
        // On a table that the snapshot has locked, this connection would queue behind a waiting writer.
        List<TableName> large = [];
        foreach (TableName name in tables.Where(table => table.HasSnapshots).Select(table => table.Name))
        {
            if (definitions[name].Schema.Indexes.Any(index => !index.IsUnique) && await control
                .RunAsync($"SELECT 1 FROM {name} LIMIT {MinRowsToDefer}, 1", stop).ConfigureAwait(false) is not [])
            {
                large.Add(name);
            }
        }

        return large;
    }

    private void CheckWithoutLock(UpstreamSnapshot snapshot, Dictionary<TableName, TableDefinition> tables)
    {
        if (snapshot.IsExact || snapshot.AvoidsLock)
        {
            return;
        }

        string? obstacle = snapshot.Obstacle;
        if (WhyLock(tables) is { } why)
        {
            throw obstacle is null
                ? UpstreamSnapshot.NeedsLock(scope, why)
                : WriterLock.Blocked(scope, $"{obstacle}. The lock is required because {why}");
        }

        scope.Warn($"The full copy was made without a lock{(obstacle is null ? "" : $", because {obstacle}")}. The "
            + "changes of its first moments are applied in safe mode.");
    }

    /// <summary>Repeating changes only leads to the right rows if each names its row and brings all of it. A repeated
    /// delete that finds no parent does not cascade to the children that another connection has read.</summary>
    /// <returns>Null if the snapshot can do without a lock.</returns>
    private string? WhyLock(Dictionary<TableName, TableDefinition> tables) => server switch
    {
        _ when !scope.FollowsLog => "the task does not follow the binlog afterwards",
        { HasGtids: false } => "gtid_mode is not ON",
        { HasFullRows: false } => "binlog_row_image is not FULL",
        _ => tables.Where(table => table.Value.KeyNames.IsEmpty).Select(table => $"{table.Key} has no primary key")
            .Concat(
                from table in tables
                where !scope.Config.Settings.AllowCascades
                    && table.Value.Schema.ForeignKeys.Any(key => key.Cascades)
                select $"a foreign key changes rows of {table.Key}")
            .FirstOrDefault(),
    };
}

/// <summary>An open snapshot, and what to read from it.</summary>
/// <param name="Server">Whose.</param>
/// <param name="Snapshot">The job that gets the plan closes it.</param>
/// <param name="Round">What the subtask has to know.</param>
/// <param name="Place">From where the log can tell of DDLs; null if it cannot be read.</param>
internal sealed record CopyPlan(ServerProfile Server, UpstreamSnapshot Snapshot, CopyRound Round, BinlogPosition? Place)
{
    /// <summary>In the order of loading.</summary>
    public ImmutableArray<TableChunk> Chunks { get; init; }

    /// <summary>Whether another snapshot can continue it. Otherwise it is all or nothing.</summary>
    public bool HasRounds { get; init; }

    /// <summary>See <see cref="PendingCopy.IsLate"/>.</summary>
    public bool IsLate { get; init; }

    /// <summary>See <see cref="SnapshotScan.Reached"/>.</summary>
    public BinlogPosition? Reached { get; init; }
}
