using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Following;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Reads the present definitions of tables, and tells when the binlog has been followed up to them.</summary>
internal sealed class PresentDefinitions(SourceScope scope)
{
    private BinlogPosition? _end;
    private LogPosition? _scannedAt;

    /// <summary>See <see cref="IServerSource.ShowAsync"/>.</summary>
    public async ValueTask<Dictionary<TableName, TableSchema>> ReadAsync(
        IEnumerable<TableName> tables, LogFollower log, CancellationToken stop)
    {
        Dictionary<TableName, TableSchema> definitions = [];
        using MySqlConnection connection = await scope.OpenAsync(stop).ConfigureAwait(false);
        foreach (TableName table in tables)
        {
            if (await ShowAsync(connection, table, stop).ConfigureAwait(false) is { } definition)
            {
                definitions[table] = definition;
            }
        }

        // A DDL is logged before it releases its table, so the binlog now has all that the definitions reflect.
        _end = (await log.Server.LogStatusAsync(connection.RunAsync, stop).ConfigureAwait(false)).End;
        _scannedAt = null;
        return definitions;
    }

    /// <summary>See <see cref="IServerSource.HasReachedShownAsync"/>.</summary>
    public async ValueTask<bool> IsReachedAsync(LogFollower log, bool isAtEnd, CancellationToken stop)
    {
        if (log.Place.Gtids is null && log.Place.Position >= _end)
        {
            return true;
        }

        if (!isAtEnd || _scannedAt == log.Position)
        {
            return false;
        }

        // The rest may be only the header of a new file. Silence does not prove that: events may be under way.
        _scannedAt = log.Position;
        return !await scope.ScanAsync(log.Place, stop).AnyAsync(next => next is BeginEvent, stop).ConfigureAwait(false);
    }

    /// <returns>Null if it cannot be read. The subtask warns of that, unless a later statement explains it.</returns>
    private static async Task<TableSchema?> ShowAsync(
        MySqlConnection connection, TableName table, CancellationToken stop)
    {
        try
        {
            List<string[]>? rows =
                await connection.RunIfAllowedAsync($"SHOW CREATE TABLE {table}", stop).ConfigureAwait(false);

            // Without a session, a foreign key implies no index that the server does not show.
            return rows is null ? null : TableSchema.Parse(rows[0][1]);
        }
        catch (Exception failure) when (failure is DdlException
            or MySqlException { ErrorCode: MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase })
        {
            return null;
        }
    }
}
