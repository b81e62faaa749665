using System.IO.Hashing;
using System.Runtime.CompilerServices;
using System.Text;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Connecting;
using ActorOrchestrator.DataMigration.Schemas;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Sources;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>What all parts of one subtask's source share: what it moves, its connections, and its warnings.</summary>
internal sealed class SourceScope(ConnectorContext context, ISourceTracker tracker)
{
    // A server's own defaults could change how it shows definitions, or refuse 31 February as the key that a copy
    // continues behind. MySQL 8 would give the size that a table had up to a day ago, by which copies are planned.
    public const string Session = "SET SESSION sql_mode = 'ALLOW_INVALID_DATES', sql_quote_show_create = 1, "
        + "autocommit = 1, net_write_timeout = 3600, wait_timeout = 604800 " + SqlSession.FlavorSettings
        + " /*!80003 , information_schema_stats_expiry = 0 */";

    private ImmutableArray<string> _warnings = [];
    private ImmutableArray<string> _findings = [];
    private readonly TaskGaps _accepted = new(context.Config);
    private int _scans;

    public SubtaskConfig Config => context.Config;

    public ISourceTracker Tracker => tracker;

    public TimeProvider Time => context.Time;

    public ImmutableArray<string> Warnings => [.. _findings, .. GapWarnings(), .. _warnings];

    /// <summary>Names the errant transactions that this connection has skipped; null for none.</summary>
    public string? Errant { get; set; }

    /// <summary>As the server has last reported it.</summary>
    public TimeSpan? BinlogRetention { get; set; }

    /// <inheritdoc cref="SourceProgress.UntrackedCascades"/>
    public ImmutableArray<TableName> UntrackedCascades { get; set; } = [];

    /// <summary>All that were seen since the copy. Only the reader of the source adds to them.</summary>
    public LogGaps Gaps { get; set; }

    /// <summary>The CREATE DATABASE statements of the last listing of tables.</summary>
    public ImmutableArray<string> Databases { get; set; } = [];

    /// <summary>Whether the target can have a foreign key. Only <see cref="KeyRules.WhyNot"/> and what uses it may be
    /// asked: the names of the target are not known here.</summary>
    public KeyRules Keys => field ??= new KeyRules(Config, table => Moves(table) ? table : null);

    public bool FollowsLog => Config.Mode is TaskMode.All or TaskMode.Incremental;

    public DatabaseServer Server => Config.From.Server ?? throw new RunnerException(
        "AO-SRC-4600", $"Source {Config.Source} names no server. Set from.host, and run ao source update FILE.");

    /// <summary>The last words of an error that a repair heals.</summary>
    public string Resume => $"run ao task resume {ShellWord.Of(Config.Task)}.";

    /// <summary>The last words of an error that only a new copy heals.</summary>
    public string StartOver => $"make a new full copy: run ao task stop {ShellWord.Of(Config.Task)}, drop the task's "
        + "tables in the target, and run ao task start FILE --remove-meta.";

    /// <summary>The task and the source as arguments of a command.</summary>
    public string Arguments => $"{ShellWord.Of(Config.Task)} -s {ShellWord.Of(Config.Source)}";

    public bool IsInternal(string schema) => schema.Equals(Config.MetaSchema, StringComparison.OrdinalIgnoreCase)
        || NameRules.UnmigratedSchemas.Contains(schema);

    public bool Moves(TableName table) => !IsInternal(table.Schema) && tracker.IsMoved(table);

    public PendingCopy? PendingOf(TableName table) => (tracker as ICopyTracker)?.PendingOf(table);

    public bool IsLate(IEnumerable<LoadUnit> pending) =>
        pending.SelectMany(unit => unit.Tables).All(name => PendingOf(name)!.IsLate);

    public void Warn(params IEnumerable<string> sentences) => ImmutableInterlocked.Update(
        ref _warnings, all => [.. all.Union(sentences, StringComparer.Ordinal).Take(SourceLimits.WarningsMax)]);

    /// <summary>Replaces the warnings of the last check of the server.</summary>
    public void Report(IEnumerable<string> findings) => _findings = [.. findings];

    public async Task<MySqlConnection> OpenAsync(CancellationToken stop)
    {
        MySqlConnection? connection = null;
        try
        {
            connection = await Connections.OpenAsync(Server, stop).ConfigureAwait(false);
            await connection.RunAsync(Session, stop).ConfigureAwait(false);
            if (await OwnWrites.IsTargetAsync(Config, connection.RunAsync, stop).ConfigureAwait(false))
            {
                await OwnWrites.ThrowIfLoopAsync(Config, connection.RunAsync, ReplicationFilter.None, stop)
                    .ConfigureAwait(false);
            }

            return Interlocked.Exchange(ref connection, null);
        }
        catch (MySqlException failure) when (connection is null)
        {
            throw SourceFailures.OfLogin(this, failure);
        }
        finally
        {
            connection?.Dispose();
        }
    }

    /// <summary>Runs one query on a connection of its own.</summary>
    public async Task<List<string[]>> AskAsync(string sql, CancellationToken stop)
    {
        using MySqlConnection connection = await OpenAsync(stop).ConfigureAwait(false);
        return await connection.RunAsync(sql, stop).ConfigureAwait(false);
    }

    public BinlogOptions LogOptions(bool isScan) => ReplicationOptions.Of(Server, ReplicaId(isScan)) with
    {
        // The subtask reconnects, so that each new connection is checked against its position.
        ReconnectsMax = 0,
        AllowStatements = true,
        StopAtEnd = isScan,
        Clock = Time,
    };

    public Task<BinlogClient> OpenLogAsync(BinlogCheckpoint start, CancellationToken stop) =>
        BinlogClient.ConnectAsync(LogOptions(isScan: false), start, stop);

    /// <summary>The events from a place to the present end of the log.</summary>
    public async IAsyncEnumerable<BinlogEvent> ScanAsync(
        BinlogCheckpoint start, [EnumeratorCancellation] CancellationToken stop)
    {
        // A copy scans while the log is followed, and checked by other scans.
        BinlogOptions options = LogOptions(isScan: true);
        options = options with { ServerId = options.ServerId ^ (uint)(1 + (Interlocked.Increment(ref _scans) & 0xff)) };
        BinlogClient client = await BinlogClient.ConnectAsync(options, start, stop).ConfigureAwait(false);
        await using (client.ConfigureAwait(false))
        {
            while (await client.ReadAsync(stop).ConfigureAwait(false) is { } next)
            {
                yield return next;
            }
        }
    }

    /// <summary>See <see cref="SourceProgress.Unlogged"/>. A gap counts once the position has it, which is at the end
    /// of its transaction. A task that stopped earlier would forget it.</summary>
    public string? UnloggedAt(LogPosition position) =>
        Gaps is LogGaps.None || ResumeNote.Of(position, this).Gaps is LogGaps.None
            ? null
            : string.Join(' ', [.. Gaps.HasFlag(LogGaps.Filtered) ? _findings : [], .. GapWarnings()]);

    /// <summary>Stops before values that the target cannot get exactly, unless the task accepts that.</summary>
    /// <exception cref="RunnerException">AO-WRK-4245.</exception>
    public void RequireInexact(TableName table, params IEnumerable<string> problems)
    {
        if (problems.FirstOrDefault() is { } problem && !_accepted.Accepts(table, TaskGaps.InexactValues))
        {
            throw _accepted.Stop([table], TaskGaps.InexactValues, problem);
        }
    }

    private IEnumerable<string> GapWarnings()
    {
        if (Gaps.HasFlag(LogGaps.Filtered))
        {
            yield return "Since the copy, binlog-do-db, binlog-ignore-db or replicate-* has kept tables of the task "
                + $"out of the binlog. If they were changed meanwhile, {StartOver}";
        }

        if (Errant is not null)
        {
            yield return Errant;
        }

        if (Gaps.HasFlag(LogGaps.Errant))
        {
            yield return "Since the copy, errant transactions were skipped in a failover. If they changed tables "
                + $"of the task, {StartOver}";
        }

        if (Gaps.HasFlag(LogGaps.Statements))
        {
            yield return "Since the copy, a session on the source has logged statements instead of rows. What their "
                + "triggers and functions write is not migrated. Use binlog_format = ROW in all sessions. If they "
                + $"wrote to tables of the task, {StartOver}";
        }
    }

    /// <summary>Two readers with one id disconnect each other, so it depends on all that tells readers apart. Its
    /// highest bit keeps it away from the ids that people choose.</summary>
    private uint ReplicaId(bool isScan) => 0x8000_0000 | XxHash32.HashToUInt32(Encoding.UTF8.GetBytes(string.Join(
        '\0', Config.From.ServerId, Config.Task, Config.Source, context.Epoch, Environment.MachineName, context.Folder,
        isScan)));
}
