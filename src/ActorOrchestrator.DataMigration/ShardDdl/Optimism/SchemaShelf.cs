using System.Runtime.CompilerServices;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Schemas that were read before. A lock looks at all of its tables in each tick: hardly one has changed, and
/// most are the same but for their names.</summary>
internal sealed class SchemaShelf
{
    // By reference: a value of the store is the same object as long as it is in the store, and gone afterwards.
    private readonly ConditionalWeakTable<string, TableSchema> _read = [];
    private readonly Dictionary<string, TableSchema> _known = new(StringComparer.Ordinal);

    /// <exception cref="DdlException">The text is no CREATE TABLE.</exception>
    public TableSchema Read(string createTable) => _read.GetValue(createTable, Parse);

    private TableSchema Parse(string createTable)
    {
        string definition = createTable[Math.Max(createTable.IndexOf('(', StringComparison.Ordinal), 0)..];
        if (!_known.TryGetValue(definition, out TableSchema? schema))
        {
            schema = TableSchema.Parse(createTable);
            if (_known.Count == Limits.SchemasKnown)
            {
                _known.Clear();
            }

            _known.Add(definition, schema);
        }

        return schema;
    }
}
