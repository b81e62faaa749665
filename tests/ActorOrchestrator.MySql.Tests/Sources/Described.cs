using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.MySql.Tests.Sources;

/// <summary>Servers that exist only as their variables.</summary>
internal static class Described
{
    public const string A = "aaaaaaaa-0000-0000-0000-000000000000";
    public const string B = "bbbbbbbb-0000-0000-0000-000000000000";
    public const string C = "cccccccc-0000-0000-0000-000000000000";

    private const string Good = "server_id=2 log_bin=ON binlog_format=ROW binlog_row_image=FULL read_only=OFF "
        + "binlog_row_metadata=FULL";

    /// <param name="variables">Such as <c>log_bin=OFF version=5.7.20</c>.</param>
    public static ServerProfile MySql(string variables = "") =>
        Profile($"version=8.4.2 gtid_mode=ON server_uuid={B} {variables}");

    public static ServerProfile MariaDb(string variables = "") =>
        Profile($"version=10.11.19-MariaDB-log gtid_domain_id=0 {variables}");

    /// <param name="columns">Of one row of SHOW REPLICA STATUS, beside those of a healthy one.</param>
    public static Replication Replica(string columns = "") => Replication.Of(
    [
        Pairs($"Replica_IO_Running=Yes Replica_SQL_Running=Yes Last_IO_Errno=0 Last_SQL_Errno=0 {columns}")
            .GroupBy(pair => pair[0]).ToDictionary(name => name.Key, name => name.Last()[1]),
    ]);

    public static IEnumerable<string[]> Pairs(string text) =>
        text.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(pair => pair.Split('='));

    private static ServerProfile Profile(string variables) => new(Pairs($"{Good} {variables}"));
}
