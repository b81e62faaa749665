using System.Globalization;
using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.MySql.Sources;

/// <summary>Keeps the findings about a source up to date for as long as its log is read, on a connection of its own.
/// </summary>
/// <remarks>A log that is silent looks the same whether nobody writes or the server has become a replica that stands or
/// does not log, and none of that ends a connection. So the server is asked every few seconds. Tables are asked about
/// after each DDL that names them. Most ALTERs cannot change a finding, and can only reveal an unlogged change; their
/// tables are asked about together, before the next rows or at the next poll. One call at a time; its failures are
/// <see cref="BinlogException"/>.</remarks>
internal sealed class SourceMonitor : IAsyncDisposable
{
    /// <summary>Each can be in a schema of its own, for which the server then makes a temporary table.</summary>
    private const int TablesPerQuery = 250;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(3);

    /// <summary>Behind a filter, tables come to be without a DDL in the log.</summary>
    private static readonly TimeSpan ListingInterval = TimeSpan.FromMinutes(1);

    private readonly SourceNeeds _needs;
    private readonly TimeProvider _time;
    private readonly Poller<SourceState> _poller;

    // Named by a DDL of the log, and locked when they were to be checked.
    private readonly HashSet<QualifiedName> _unchecked = [];

    // Known tables that a plain ALTER has named since they were last asked about.
    private readonly HashSet<QualifiedName> _altered = [];
    private long _listedAt;

    private SourceMonitor(SqlSession session, SourceNeeds needs, SourceState state)
    {
        (Session, _needs, _time) = (session, needs, BinlogDefaults.ClockOf(session.Options));
        _poller = new(_time, Interval);
        State = state;
        Findings = SourceCheck.Of(state, needs);
    }

    /// <summary>Free for other queries until the first <see cref="PollAsync"/>.</summary>
    public SqlSession Session { get; }

    public SourceState State { get; private set; }

    public ServerProfile Server => State.Server;

    /// <summary>For how long the server has not answered the last poll; zero if it has.</summary>
    public TimeSpan Silence => _poller.Unanswered;

    /// <summary>The same array until they change.</summary>
    public ImmutableArray<SourceFinding> Findings { get; private set; }

    /// <summary>Whether <see cref="CheckAlteredAsync"/> has to come before the next rows of any table: a cascade can
    /// begin in a table that is not read.</summary>
    public bool HasAlteredTables => _altered.Count > 0;

    /// <summary>Logs in and checks the server, but not yet its tables.</summary>
    public static async Task<SourceMonitor> OpenAsync(BinlogOptions options, SourceNeeds needs, CancellationToken stop)
    {
        SqlSession session = await SqlSession.OpenAsync(options, stop).ConfigureAwait(false);
        try
        {
            return new SourceMonitor(session, needs, await ReadAsync(session, stop).ConfigureAwait(false));
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    public SourceFinding? Find(SourceProblem problem) => Findings.FirstOrDefault(one => one.Problem == problem);

    public async Task CheckTablesAsync(CancellationToken stop)
    {
        Update(State with { Tables = await TablesAsync(null, stop).ConfigureAwait(false) });
        _listedAt = _time.GetTimestamp();
    }

    /// <summary>Checks the tables of a statement again, as they are now; the log may be behind that.</summary>
    public async Task CheckTablesAsync(QueryEvent query, CancellationToken stop)
    {
        var head = StatementHead.Read(query.Sql, query.Schema, (TextModes)(query.SqlMode ?? 0));
        if (head.Kind is null or DdlKind.TruncateTable)
        {
            return;
        }

        if (SourceTables.IsPlainAlter(query, head) && State.Tables.ContainsKey(head.Tables[0]))
        {
            _altered.Add(head.Tables[0]);
            return;
        }

        _unchecked.UnionWith(SourceTables.NamedBy(query, head).Where(_needs.Reads));
        if (_unchecked.Count > 0)
        {
            Adopt(await _poller.TakeAsync().ConfigureAwait(false));
            await CheckUnlockedAsync(stop).ConfigureAwait(false);
        }
    }

    /// <summary>Checks the tables of the plain ALTERs since the last check.</summary>
    public async Task CheckAlteredAsync(CancellationToken stop)
    {
        Adopt(await _poller.TakeAsync().ConfigureAwait(false));
        foreach (QualifiedName[] names in _altered.Chunk(TablesPerQuery))
        {
            // A table that a DDL has locked can seem to be gone, or to lack its keys. So a difference counts only when
            // the table has been checked alone.
            ImmutableDictionary<QualifiedName, SourceTable> now = await TablesAsync(names, stop).ConfigureAwait(false);
            _unchecked.UnionWith(names.Except(now.Where(State.Tables.Contains).Select(same => same.Key)));
        }

        _altered.Clear();
        await CheckUnlockedAsync(stop).ConfigureAwait(false);
    }

    /// <summary>Returns at once, unless tables have to be listed or checked.</summary>
    public async ValueTask PollAsync(CancellationToken stop)
    {
        if (await _poller.PollAsync(this, static (it, limit) => it.RefreshAsync(limit)).ConfigureAwait(false)
            is not { } state)
        {
            return;
        }

        Adopt(state);
        await CheckAlteredAsync(stop).ConfigureAwait(false);
        if (State.HasFilters && _time.GetElapsedTime(_listedAt) >= ListingInterval)
        {
            await CheckTablesAsync(stop).ConfigureAwait(false);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _poller.DisposeAsync().ConfigureAwait(false);
        Session.Dispose();
    }

    private static async Task<SourceState> ReadAsync(SqlSession session, CancellationToken stop)
    {
        ServerProfile server = session.Server;
        string user = await session.ScalarAsync("SELECT CURRENT_USER()", stop).ConfigureAwait(false);
        List<string[]> grants = await session.TextsAsync("SHOW GRANTS", stop).ConfigureAwait(false);
        return new SourceState(server, await Replication.ReadAsync(session, server, stop).ConfigureAwait(false))
        {
            Log = await LogStatusAsync(session, stop).ConfigureAwait(false),
            Grants = new Grants(grants.Select(line => line[0])),
            Account = Grants.AccountOf(user),
            RetentionHours = await RetentionHoursAsync(session, stop).ConfigureAwait(false),
        };
    }

    private static async Task<LogStatus?> LogStatusAsync(SqlSession session, CancellationToken stop)
    {
        try
        {
            return session.Server.HasLog
                ? await session.Server.LogStatusAsync(session.TextsAsync, stop).ConfigureAwait(false)
                : null;
        }
        catch (BinlogException denied) when (SqlSession.IsDenied(denied))
        {
            return null;
        }
    }

    private static async Task<int?> RetentionHoursAsync(SqlSession session, CancellationToken stop)
    {
        try
        {
            string hours = await session.ScalarAsync(
                "SELECT value FROM mysql.rds_configuration WHERE name = 'binlog retention hours'", stop)
                .ConfigureAwait(false);
            return int.TryParse(hours, NumberStyles.None, CultureInfo.InvariantCulture, out int number) ? number : 0;
        }
        catch (BinlogException absent) when (SqlSession.IsDenied(absent) || SqlSession.IsNoSuchTable(absent))
        {
            return null;
        }
    }

    private async Task<SourceState> RefreshAsync(CancellationToken stop)
    {
        ServerProfile server = await ServerProfile.ReadAsync(Session.TextsAsync, stop).ConfigureAwait(false);
        LogStatus? log = State.Log is null ? null : await LogStatusAsync(Session, stop).ConfigureAwait(false);
        if (log?.End < State.Log?.End)
        {
            // The server leaves the dump waiting at its offset.
            throw DumpWatch.Reconnect("Its log was reset.");
        }

        return State with
        {
            Server = server,
            Log = log ?? State.Log,
            Purged = server is { IsMariaDb: false, HasGtids: true }
                ? GtidSet.Parse(
                    server.Flavor, await Session.ScalarAsync("SELECT @@GLOBAL.gtid_purged", stop).ConfigureAwait(false))
                : null,
            Replication = await Replication.ReadAsync(Session, server, stop).ConfigureAwait(false),
            RetentionHours = State.RetentionHours is null
                ? null
                : await RetentionHoursAsync(Session, stop).ConfigureAwait(false),
        };
    }

    /// <summary>Leaves the rest to the next poll once a lock has not come, since the log is not read meanwhile.
    /// </summary>
    private async Task CheckUnlockedAsync(CancellationToken stop)
    {
        foreach (QualifiedName name in _unchecked.ToArray())
        {
            if (!await SourceTables.IsCommittedAsync(Session, name, stop).ConfigureAwait(false))
            {
                return;
            }

            ImmutableDictionary<QualifiedName, SourceTable> now =
                await TablesAsync([name], stop).ConfigureAwait(false);
            IEnumerable<QualifiedName> before = name.Table is ""
                ? State.Tables.Keys.Where(table => table with { Table = "" } == name)
                : [name];
            Update(State with { Tables = State.Tables.RemoveRange(before).SetItems(now) });
            _unchecked.Remove(name);
        }
    }

    private Task<ImmutableDictionary<QualifiedName, SourceTable>> TablesAsync(
        QualifiedName[]? only, CancellationToken stop) => SourceTables.ReadAsync(Session, _needs.Reads, only, stop);

    private void Adopt(SourceState? polled)
    {
        if (polled is not null)
        {
            Update(polled with { Tables = State.Tables });
        }
    }

    private void Update(SourceState state)
    {
        State = state;
        ImmutableArray<SourceFinding> findings = SourceCheck.Of(state, _needs);
        if (!findings.SequenceEqual(Findings))
        {
            Findings = findings;
        }
    }
}
