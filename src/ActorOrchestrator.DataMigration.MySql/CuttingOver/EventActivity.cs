using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>The events of a server, and whether they run. An event runs if it is enabled and its server's
/// <c>event_scheduler</c> is on, which is the default of MySQL 8 but not of MariaDB.</summary>
/// <param name="scheduler">The value of <c>event_scheduler</c>.</param>
/// <param name="statuses">Of each event, by its name.</param>
internal sealed class EventActivity(string scheduler, ILookup<string, string> statuses)
{
    /// <summary>The scheduler is that of the profile, so an operator who stops it during the outage does not make the
    /// events dormant.</summary>
    public static async Task<EventActivity> ReadAsync(ComparedServer server, CancellationToken stop)
    {
        List<string[]> rows = await server
            .QueryAsync("SELECT EVENT_SCHEMA,EVENT_NAME,STATUS FROM information_schema.EVENTS", stop)
            .ConfigureAwait(false);
        return new EventActivity(
            server.Profile["event_scheduler"],
            rows.ToLookup(row => $"{new TableName(row[0], row[1])}", row => row[2], StringComparer.OrdinalIgnoreCase));
    }

    public bool Runs(TableName name) => scheduler is "ON" && IsEnabled(name);

    public bool IsEnabled(TableName name) => statuses[$"{name}"].Contains("ENABLED", StringComparer.Ordinal);

    /// <summary>False for the events that a replica has from its primary, which have a status of their own.</summary>
    public bool IsDisabled(TableName name) => statuses[$"{name}"].Contains("DISABLED", StringComparer.Ordinal);
}
