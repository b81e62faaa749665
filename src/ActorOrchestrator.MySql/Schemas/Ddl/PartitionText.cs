using System.Text;

namespace ActorOrchestrator.MySql.Schemas.Ddl;

/// <summary>Reads clauses about partitions. They have commas of their own, and end their statement.</summary>
internal static class PartitionText
{
    /// <returns>Null if no change of partitions follows.</returns>
    public static ChangePartitions? ReadChange(DdlReader reader, QualifiedName table)
    {
        PartitionChange? what = reader.Is("PARTITION") && reader.Is("BY", 1) ? PartitionChange.Define
            : reader.Is("REMOVE") && reader.Is("PARTITIONING", 1) ? PartitionChange.Remove
            : !reader.Is("PARTITION", 1) ? null
            : reader.Is("ADD") || reader.Is("COALESCE") || reader.Is("REORGANIZE") ? PartitionChange.Rearrange
            : reader.Is("DROP") ? PartitionChange.Drop
            : reader.Is("TRUNCATE") ? PartitionChange.Truncate
            : null;
        return what is { } change ? new ChangePartitions(table, change, Read(reader)) : null;
    }

    /// <summary>The rest of the statement, without the engines and places of files, which belong to one server.
    /// </summary>
    public static string Read(DdlReader reader)
    {
        var text = new StringBuilder();
        int mark = reader.Mark;
        while (!reader.IsAtEnd && !reader.Is(";"))
        {
            if (reader.Is("SELECT"))
            {
                throw reader.NotSupported("CREATE TABLE with SELECT");
            }

            bool isPair = (reader.Is("STORAGE") && reader.Is("ENGINE", 1))
                || ((reader.Is("DATA") || reader.Is("INDEX")) && reader.Is("DIRECTORY", 1));
            if (isPair || ((reader.Is("ENGINE") || reader.Is("TABLESPACE")) && reader.Is("=", 1))
                || (reader.Is("START") && reader.Is("TRANSACTION", 1)))
            {
                _ = text.Append(reader.Since(mark)).Append(' ');
                _ = (reader.Any(), isPair ? reader.Any() : default, reader.Take("="));
                mark = reader.Mark + 1;
            }

            _ = reader.Any();
        }

        return text.Append(reader.Since(mark)).ToString().TrimEnd();
    }
}
