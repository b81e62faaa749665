using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql.Events;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Passes statements on with the session that they ran in, and stops at those that hide changes.</summary>
internal sealed class StatementGate(SourceScope scope)
{
    private readonly OnlineTables _online = new(scope.Config.Settings);
    private List<string[]>? _collations;

    /// <returns>Null for a statement that is never moved.</returns>
    public async Task<LogEvent?> PassAsync(QueryEvent query, LogPosition begin, LogPosition end, CancellationToken stop)
    {
        var statement = new LoggedStatement(query);
        if (!statement.Tables.IsEmpty && statement.Tables.All(table => scope.IsInternal(table.Schema)))
        {
            return null;
        }

        if (query.ChangesRows)
        {
            // The subtask refuses it unless it names only a table that is not moved, or a filter leaves it out.
            scope.Warn("A session upstream logs statements instead of rows. What their triggers and functions write "
                + "is not moved. Use binlog_format = ROW in all sessions.");
        }

        if (statement.Kind is not null && statement.Tables.Any(Matters) && !scope.Tracker.IsReplaced(end))
        {
            Check(query, statement, end);
        }

        return new LogEvent.Ddl(begin, end, query.Timestamp.ToUnixTimeMilliseconds(), query.Sql)
        {
            Schema = query.Schema,
            Session = await SessionAsync(query, stop).ConfigureAwait(false),
        };
    }

    public void StopUnlessSkipped(LogPosition position, string problem)
    {
        if (!scope.Tracker.IsReplaced(position))
        {
            throw new RunnerException(
                "AO-SRC-4616",
                $"{problem} Position {position}. If no moved table is affected, type ao dm statement skip "
                + $"{scope.Arguments}. Otherwise {scope.StartOver}")
            {
                Statement = position.ToString(),
            };
        }
    }

    private bool Matters(TableName table) =>
        scope.Moves(table) || (_online.IsOn && _online.RealOf(table) is { } real && scope.Moves(real));

    private void Check(QueryEvent query, LoggedStatement statement, LogPosition end)
    {
        if (statement.HasCascade)
        {
            UpstreamTables.CheckCascade(scope, statement.Tables[0]);
        }

        if (query.ErrorCode is not 0 || !query.IsSqlExact)
        {
            string problem = query.IsSqlExact ? "failed halfway upstream" : "has bytes that are not text";
            throw new RunnerException(
                "AO-SRC-4618",
                $"The statement about {statement.Tables[0]} at {end} {problem}. Replace it with its actual effect, or "
                + $"skip it: ao dm statement replace|skip {scope.Arguments}.")
            {
                Statement = end.ToString(),
            };
        }
    }

    private async Task<DdlSession> SessionAsync(QueryEvent query, CancellationToken stop)
    {
        // Only this view of MariaDB has the ids of its newer collations.
        const string Collations = "SELECT ID, COLLATION_NAME, CHARACTER_SET_NAME, IS_DEFAULT FROM "
            + "information_schema.COLLATIONS /*M!101001 UNION SELECT ID, FULL_COLLATION_NAME, CHARACTER_SET_NAME, "
            + "IS_DEFAULT FROM information_schema.COLLATION_CHARACTER_SET_APPLICABILITY */";
        _collations ??= await scope.AskAsync(Collations, stop).ConfigureAwait(false);
        return new DdlSession
        {
            SqlMode = query.SqlMode ?? 0,
            ServerCollation = _collations.Find(row => Queries.Number(row[0]) == query.ServerCollation)?[1] ?? "",
            Utf8Collation = _collations.Find(row => row is [_, _, "utf8mb4", "Yes"])?[1] ?? "",
            TimeZone = query is { TimeZone: "SYSTEM", ChangesRows: false }
                ? await SystemZoneAsync(query.Timestamp, stop).ConfigureAwait(false)
                : query.TimeZone ?? "",
            UnixMicroseconds = (query.Timestamp - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond,
        };
    }

    private async Task<string> SystemZoneAsync(DateTimeOffset time, CancellationToken stop)
    {
        string utc = Queries.Literal(time.UtcDateTime.ToString("s", CultureInfo.InvariantCulture));
        string sql = $"SELECT TIMESTAMPDIFF(MINUTE, {utc}, CONVERT_TZ({utc}, '+00:00', 'SYSTEM'))";
        long minutes = Queries.Number((await scope.AskAsync(sql, stop).ConfigureAwait(false))[0][0]);
        return string.Create(
            CultureInfo.InvariantCulture, $@"{(minutes < 0 ? '-' : '+')}{TimeSpan.FromMinutes(minutes):hh\:mm}");
    }
}
