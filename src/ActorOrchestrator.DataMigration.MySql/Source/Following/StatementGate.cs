using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Patterns;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Passes statements on with the session that they ran in, and stops at those that hide changes.</summary>
internal sealed class StatementGate(SourceScope scope, ServerProfile server)
{
    private readonly OnlineTables _online = new(scope.Config.Settings);
    private readonly SourceZone _zone = new(scope);
    private List<string[]>? _collations;
    private bool? _hasExplicitDefaults;

    /// <returns>Null for a statement that is never moved.</returns>
    public async Task<LogEvent?> PassAsync(QueryEvent query, LogPosition begin, LogPosition end, CancellationToken stop)
    {
        var statement = new LoggedStatement(query);
        if (!statement.Tables.IsEmpty && statement.Tables.All(table => scope.IsInternal(table.Schema)))
        {
            return null;
        }

        // Whether the subtask passes over it or a person skips it, its triggers may have written to moved tables.
        if (query.ChangesRows && statement.Tables is [var named, ..]
            && !NameRules.IsHousekeeping(named.Schema, named.Table))
        {
            scope.Gaps |= LogGaps.Statements;
        }

        bool isRead = statement.Kind is not null && statement.Tables.Any(Matters) && !scope.Tracker.IsReplaced(end);
        if (isRead)
        {
            CheckIsExact(query, statement, end);
        }

        var written = new WrittenDdl(
            query.Sql, query.Schema, await SessionAsync(query, stop).ConfigureAwait(false), Charset.Default.Word);
        if (isRead && statement.HasReferences)
        {
            written = await CheckKeysAsync(written, statement.Tables[0], stop).ConfigureAwait(false);
        }

        if (query is { TimeZone: not null, ChangesRows: false })
        {
            written = await _zone.ResolveAsync(written, isRead ? LocalTimesOf(written, statement, end) : null, stop)
                .ConfigureAwait(false);
        }
        else if (isRead && StandsForOtherRows(statement)
            && LocalTimesOf(written, statement, end) is { NeedsZone: true })
        {
            written = await _zone.AssumeDefaultAsync(written, stop).ConfigureAwait(false);
        }

        return new LogEvent.Ddl(begin, end, query.Timestamp.ToUnixTimeMilliseconds(), written.Sql)
        {
            Schema = query.Schema,
            Session = written.Session,
        };
    }

    public void StopUnlessSkipped(LogPosition position, string problem)
    {
        if (!scope.Tracker.IsReplaced(position))
        {
            throw new RunnerException(
                "AO-SRC-4616",
                $"{problem} Position {position}. If no migrated table is affected, run ao dm statement skip "
                + $"{scope.Arguments}. Otherwise {scope.StartOver}")
            {
                Statement = position.ToString(),
            };
        }
    }

    private bool Matters(TableName table) =>
        scope.Moves(table) || (_online.IsOn && _online.RealOf(table) is { } real && scope.Moves(real));

    private void CheckIsExact(QueryEvent query, LoggedStatement statement, LogPosition end)
    {
        if (query.ErrorCode is not 0 || !query.IsSqlExact)
        {
            string problem = query.IsSqlExact ? "failed partway on the source" : "has bytes that are not text";
            throw new RunnerException(
                "AO-SRC-4618",
                $"The statement about {statement.Tables[0]} at {end} {problem}. Replace it with its actual effect, or "
                + $"skip it: ao dm statement replace|skip {scope.Arguments}.")
            {
                Statement = end.ToString(),
            };
        }
    }

    /// <summary>The log does not tell the engine of a table, which decides whether it gets a foreign key.</summary>
    private async Task<WrittenDdl> CheckKeysAsync(WrittenDdl written, TableName table, CancellationToken stop)
    {
        List<string[]> engine = await scope
            .AskAsync($"SELECT ENGINE FROM information_schema.TABLES WHERE {Queries.About(table)}", stop)
            .ConfigureAwait(false);
        if (engine is [[not ("InnoDB" or "")]])
        {
            return written with { Session = written.Session! with { IgnoresForeignKeys = true } };
        }

        if (!server.LogsCascades)
        {
            UpstreamTables.CheckCascades(scope, table, KeysOf(written));
        }

        return written;
    }

    private static IEnumerable<ForeignKey> KeysOf(WrittenDdl written)
    {
        try
        {
            ImmutableArray<DdlStatement> parts = written.Read();
            return parts.OfType<CreateTable>().SelectMany(create => create.Schema.ForeignKeys)
                .Concat(parts.OfType<AddForeignKey>().Select(add => add.Key));
        }
        catch (DdlException)
        {
            // The subtask reports a statement that cannot be read.
            return [];
        }
    }

    /// <summary>The log names no zone for an empty table. But a tool fills its ghost table later, and a merged table
    /// has the rows of other shards.</summary>
    private bool StandsForOtherRows(LoggedStatement statement) => statement.Kind is DdlKind.AlterTable
        && (scope.Config.ShardMode is not ShardMode.None || _online.RealOf(statement.Tables[0]) is not null);

    /// <returns>Null if the statement cannot be read, which the subtask reports.</returns>
    private LocalTimes? LocalTimesOf(WrittenDdl written, LoggedStatement statement, LogPosition end)
    {
        try
        {
            // A ghost table begins like the real one.
            TableName table = (_online.IsOn ? _online.RealOf(statement.Tables[0]) : null) ?? statement.Tables[0];
            return LocalTimes.Of(written, statement.Kind is DdlKind.AlterTable ? Tracked(table, end) : null);
        }
        catch (DdlException)
        {
            return null;
        }
    }

    private TableSchema? Tracked(TableName table, LogPosition end)
    {
        try
        {
            return scope.Tracker.Find(table, end)?.Schema;
        }
        catch (RunnerException untracked) when (untracked.Unknown is not null)
        {
            // If the statement is not filtered out, the subtask asks for the table and reads the statement again.
            return null;
        }
    }

    private async Task<DdlSession> SessionAsync(QueryEvent query, CancellationToken stop)
    {
        // Only this view of MariaDB has the ids of its newer collations.
        const string Collations = "SELECT ID, COLLATION_NAME, CHARACTER_SET_NAME, IS_DEFAULT FROM "
            + "information_schema.COLLATIONS /*M!101001 UNION SELECT ID, FULL_COLLATION_NAME, CHARACTER_SET_NAME, "
            + "IS_DEFAULT FROM information_schema.COLLATION_CHARACTER_SET_APPLICABILITY */";
        _collations ??= await scope.AskAsync(Collations, stop).ConfigureAwait(false);
        string? NameOf(int? id) => _collations.Find(row => Queries.Number(row[0]) == id)?[1];

        // Older releases do not log the setting. They are the ones in which a session cannot change it.
        const string Defaults = "SELECT @@GLOBAL.explicit_defaults_for_timestamp + 0";
        bool isExplicit = query.ExplicitDefaultsForTimestamp
            ?? (_hasExplicitDefaults ??= (await scope.AskAsync(Defaults, stop).ConfigureAwait(false))[0][0] is "1");
        return new DdlSession
        {
            Flavor = server.IsMariaDb ? ServerFlavor.MariaDb : ServerFlavor.MySql,
            Version = server.Version,
            SqlMode = query.SqlMode ?? 0,
            ServerCollation = NameOf(query.ServerCollation) ?? "",
            Utf8Collation = NameOf(query.Utf8Collation)
                ?? _collations.Find(row => row is [_, _, "utf8mb4", "Yes"])?[1] ?? "",
            ImplicitTimestamps = !isExplicit,
            SkipsForeignKeyChecks = query.ForeignKeyChecks is false,
            TimeZone = query.TimeZone ?? "",
            UnixMicroseconds = (query.Timestamp - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond,
        };
    }
}
