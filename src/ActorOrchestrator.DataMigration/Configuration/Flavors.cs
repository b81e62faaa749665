namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>What a source can be.</summary>
internal static class Flavors
{
    public const string EventLog = "event-log";

    /// <summary>Also the flavor of a server whose file names none, and the kind of a target that is a server.</summary>
    public const string MySql = "mysql";

    public const string MariaDb = "mariadb";

    public static ReadOnlySpan<string> All => new[] { EventLog, MySql, MariaDb };

    public static bool IsServer(string flavor) => flavor is MySql or MariaDb;
}
