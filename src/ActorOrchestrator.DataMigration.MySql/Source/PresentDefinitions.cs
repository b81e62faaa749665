using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source.Following;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source;

/// <summary>Reads the present definitions of tables, and tells when the binlog has been followed up to them.</summary>
internal sealed class PresentDefinitions(SourceScope scope)
{
    private const int TablesPerRequest = 100;

    private BinlogPosition? _end;
    private LogPosition? _scannedAt;

    /// <summary>See <see cref="IServerSource.ShowAsync"/>.</summary>
    public async ValueTask<Dictionary<TableName, TableSchema>> ReadAsync(
        IEnumerable<TableName> tables, LogFollower log, CancellationToken stop)
    {
        Dictionary<TableName, TableSchema> definitions = [];
        using MySqlConnection connection = await scope.OpenAsync(stop).ConfigureAwait(false);
        for (var unread = new Queue<TableName>(tables); unread.Count > 0;)
        {
            await ShowNextAsync(connection, unread, definitions, stop).ConfigureAwait(false);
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

    /// <summary>Reads the next tables in one request. One that cannot be read is left out: the subtask warns of that,
    /// unless a later statement explains it.</summary>
    private static async Task ShowNextAsync(
        MySqlConnection connection, Queue<TableName> unread, Dictionary<TableName, TableSchema> definitions,
        CancellationToken stop)
    {
        string sql = string.Join(';', unread.Take(TablesPerRequest).Select(table => $"SHOW CREATE TABLE {table}"));
        try
        {
            await foreach (List<string[]> shown in connection.ResultsAsync(sql, stop).ConfigureAwait(false))
            {
                TableName table = unread.Dequeue();
                if (Parse(shown[0][1]) is { } definition)
                {
                    definitions[table] = definition;
                }
            }
        }
        catch (MySqlException failure) when (SourceFailures.IsDenied(failure)
            || failure.ErrorCode is MySqlErrorCode.NoSuchTable or MySqlErrorCode.UnknownDatabase)
        {
            // The server has skipped the tables behind this one.
            unread.Dequeue();
        }
    }

    private static TableSchema? Parse(string shown)
    {
        try
        {
            // Without a session, a foreign key implies no index that the server does not show.
            return TableSchema.Parse(shown);
        }
        catch (DdlException)
        {
            return null;
        }
    }
}
