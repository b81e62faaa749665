namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Which variables under <c>session</c> are not passed on as they are.</summary>
internal static class SessionVariables
{
    /// <summary>Whether exact values depend on it, so that the connectors set it themselves.</summary>
    public static bool IsReserved(string name) => name.ToLowerInvariant()
        is "sql_mode" or "time_zone" or "autocommit" or "character_set_client" or "character_set_connection"
        or "character_set_results" or "collation_connection" or "sql_select_limit";

    /// <summary>Whether only TiDB has it.</summary>
    public static bool IsTiDbs(string name) => name.StartsWith("tidb_", StringComparison.OrdinalIgnoreCase);
}
