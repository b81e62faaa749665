using System.Security.Cryptography;
using System.Text;

namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>The definitions of shards, as they are compared with each other. Pure.</summary>
internal static class ShardForms
{
    public const int DigestLength = 8;

    private const string CascadePrefix = "cascading foreign key ";

    /// <summary>A cascade of the merged table acts on the rows of all shards, so all must gain or lose it together.
    /// Locks compare only columns and indexes, and already make shards wait for a column that rows cannot omit. So each
    /// cascade becomes such a column, which no target ever gets.</summary>
    /// <param name="routed">With the foreign keys that the target gets.</param>
    public static TableSchema ForLocks(TableSchema routed)
    {
        TableSchema schema = routed;
        foreach (ForeignKey key in routed.ForeignKeys)
        {
            ForeignKey action = key with
            {
                Name = "",
                ParentColumns = [],
                OnDelete = key.CascadesDeletes ? key.OnDelete : "",
                OnUpdate = key.CascadesUpdates ? key.OnUpdate : "",
            };
            string name = CascadePrefix + Digest([$"{action}".ToUpperInvariant()]);
            if (schema.Column(name) is null)
            {
                schema = schema.Add(new ColumnSchema(name, new ColumnType("INT")) { IsNullable = false });
            }
        }

        return schema;
    }

    public static bool HaveSameCascades(TableSchema one, TableSchema other) =>
        CascadesOf(one).SetEquals(CascadesOf(other));

    /// <summary>Leaves the indexes out, because a server adds some by itself.</summary>
    public static string ColumnsOf(TableSchema schema) =>
        Digest(schema.Columns.Select(column => column.ToSql(Charset.None)));

    public static string DefinitionOf(TableSchema schema) =>
        Digest([ColumnsOf(schema), .. schema.Indexes.Select(index => $"{index}")]);

    /// <summary>The order of the parts does not count.</summary>
    public static string Digest(IEnumerable<string> parts)
    {
        byte[] text = Encoding.UTF8.GetBytes(string.Join('\n', parts.Order(StringComparer.Ordinal)));
        return Convert.ToHexStringLower(SHA256.HashData(text).AsSpan(0, DigestLength / 2));
    }

    private static HashSet<string> CascadesOf(TableSchema schema) =>
    [
        with(StringComparer.Ordinal),
        .. schema.Columns.Select(column => column.Name)
            .Where(name => name.StartsWith(CascadePrefix, StringComparison.Ordinal)),
    ];
}
