using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using MySqlConnector;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>Acts when a cutover first reports a message that begins with a text.</summary>
internal sealed class AtStep(string step, Action action) : IProgress<MigrationProgress>
{
    private bool _hasActed;

    /// <summary>Gets the messages after that one.</summary>
    public AtStep? Next { get; init; }

    // Synchronous, because a progress callback cannot await.
    public static object? Execute(LocalServer server, string sql)
    {
        using var connection = new MySqlConnection(server.ConnectionString);
        connection.Open();
        return Execute(connection, sql);
    }

    public static object? Execute(MySqlConnection connection, string sql)
    {
        using var command = new MySqlCommand(sql, connection);
        return command.ExecuteScalar();
    }

    public void Report(MigrationProgress value)
    {
        if (_hasActed)
        {
            Next?.Report(value);
        }
        else if (value.Message.StartsWith(step, StringComparison.Ordinal))
        {
            _hasActed = true;
            action();
        }
    }
}
