using System.Globalization;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.MySql.Tables;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>What one snapshot reads of a table.</summary>
/// <param name="upstream">Which.</param>
/// <param name="definition">In the snapshot.</param>
/// <param name="unit">What it is loaded with.</param>
/// <param name="sortedBy">Empty if it can be loaded only when its whole unit is on the disk.</param>
internal sealed class PlannedTable(
    UpstreamTable upstream, TableDefinition definition, LoadUnit unit, ImmutableArray<KeyColumn> sortedBy)
{
    public TableName Name => upstream.Name;

    public bool HasSnapshots => upstream.HasSnapshots;

    public TableSchema Schema => definition.Schema;

    public LoadUnit Unit => unit;

    /// <summary>The last key that is loaded; empty for none.</summary>
    public ImmutableArray<LoadedValue> After { get; init; } = [];

    /// <summary>The most rows to read; null for all.</summary>
    public long? Limit { get; init; }

    /// <summary>Without its chunks.</summary>
    public CopiedTable Stored { get; } =
        new(upstream.Name.Schema, upstream.Name.Table, definition.ToSql(upstream.Name.Table), definition.Names, [])
        {
            SortedBy = sortedBy,
        };

    public ChunkView Nothing => new(Stored, new CopiedChunk(0, 0, 0, 0), IsWhole: false, EndsTable: false);

    /// <summary>Splits a large table by the first column of its primary key, if that is an integer. The first and the
    /// last range are open, so the bounds need not come from the snapshot.</summary>
    public async Task<IEnumerable<TableChunk>> SplitAsync(MySqlConnection control, CancellationToken stop)
    {
        string? first = Schema.Index(IndexSchema.Primary)?.Columns[0].Name;
        int count = (int)Math.Min(1 + (upstream.Rows / SourceLimits.ChunkRows), SourceLimits.ChunksMax);
        if (count is 1 || Limit is not null || !HasSnapshots || first is null
            || Schema.Column(first) is not { Type.IsInteger: true })
        {
            return [new TableChunk(this, [], isLast: true)];
        }

        static Int128 Parse(string text) => text is "" ? 0 : Int128.Parse(text, CultureInfo.InvariantCulture);
        string key = Quoted.Write(first);
        List<string[]> found =
            await control.RunAsync($"SELECT MIN({key}), MAX({key}) FROM {Name}", stop).ConfigureAwait(false);
        (Int128 least, Int128 most) = (Parse(found[0][0]), Parse(found[0][1]));
        string[] bounds =
        [
            .. from at in Enumerable.Range(1, count - 1)
               let bound = least + ((most - least) * at / count)
               where After.IsEmpty || bound > Parse(After[0].Value)
               select bound.ToString(CultureInfo.InvariantCulture),
        ];
        return bounds.Select(bound => $"{key} >= {bound}").Prepend("TRUE")
            .Zip(bounds.Select(bound => $"{key} < {bound}").Append("TRUE"))
            .Select((range, at) => new TableChunk(this, [range.First, range.Second], isLast: at == bounds.Length));
    }

    /// <summary>What follows its name in a SELECT.</summary>
    public string Clauses(string[] range, string? where)
    {
        var scan = new KeyScan(TableKey.Of(Schema), new KeyBound(After).Literals);
        string filter = scan.Where([.. range, where]);
        string limit = Limit is { } rows ? string.Create(CultureInfo.InvariantCulture, $" LIMIT {rows}") : "";
        return Stored.SortedBy.IsEmpty ? filter : scan.Key.IndexHint + filter + scan.OrderBy + limit;
    }
}
