using System.Globalization;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Servers;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The definitions that a target's tables had at a cutover. The rollback task reads the binlog from there, and
/// may be started after the applications have altered the tables.</summary>
internal static class CutoverDefinitions
{
    // With the hexadecimal literals, a statement stays below the smallest default of max_allowed_packet.
    private const int MaxStatementLength = 1 << 20;

    /// <param name="metaSchema">Of the task, and of its rollback task.</param>
    /// <param name="position">In the target's binlog.</param>
    /// <param name="tables">The result of SHOW CREATE TABLE for each.</param>
    public static IEnumerable<string> WriteStatements(
        string metaSchema, BinlogPosition position, IEnumerable<(TableName Name, string Create)> tables)
    {
        string table = TableOf(metaSchema);
        yield return $"CREATE TABLE IF NOT EXISTS {table} (id CHAR(32) CHARACTER SET ascii PRIMARY KEY, "
            + "position TEXT NOT NULL, table_schema TEXT NOT NULL, table_name TEXT NOT NULL, "
            + "definition MEDIUMTEXT NOT NULL) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin";
        List<string> rows = [];
        int length = 0;
        foreach ((TableName name, string create) in tables)
        {
            // A later cutover of a table replaces its row, so they do not accumulate.
            rows.Add($"('{SqlText.Digest(name.Schema, name.Table)}',{KeyOf(position)},"
                + $"{string.Join(',', new[] { name.Schema, name.Table, create }.Select(ServerProfile.Literal))})");
            length += rows[^1].Length;
            if (length >= MaxStatementLength)
            {
                yield return Replace();
                (rows, length) = ([], 0);
            }
        }

        if (rows is not [])
        {
            yield return Replace();
        }

        string Replace() => $"REPLACE INTO {table} VALUES {string.Join(',', rows)}";
    }

    /// <summary>Selects schema, table and definition; nothing unless a cutover has ended at this position.</summary>
    public static string ReadStatement(string metaSchema, BinlogPosition position) =>
        $"SELECT table_schema,table_name,definition FROM {TableOf(metaSchema)} WHERE position={KeyOf(position)}";

    private static string TableOf(string metaSchema) => $"{Quoted.Write(metaSchema)}.ao_cutover_tables";

    private static string KeyOf(BinlogPosition position) =>
        $"CONCAT(@@server_id,{ServerProfile.Literal(string.Create(CultureInfo.InvariantCulture, $" {position}"))})";
}
