using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>All upstream tables that go to one downstream table, which is their join. Immutable.</summary>
/// <remarks>It holds what the store says and nothing else, so that a new leader has the same lock as the one before.
/// </remarks>
/// <param name="Id">Which lock.</param>
internal sealed partial record OptimistLock(LockId Id)
{
    /// <summary>The members with their schemas.</summary>
    public ImmutableSortedDictionary<ShardTableId, LockTable> Tables { get; init; } =
        ImmutableSortedDictionary.Create<ShardTableId, LockTable>(TableOrder.Instance);

    /// <summary>What tables that have sent an info were told.</summary>
    public ImmutableSortedDictionary<ShardTableId, OptimistOperation> Operations { get; init; } =
        ImmutableSortedDictionary.Create<ShardTableId, OptimistOperation>(TableOrder.Instance);

    /// <summary>Columns that some tables have dropped, until they are dropped downstream.</summary>
    public ImmutableDictionary<DroppedColumnId, DropState> Dropped { get; init; } =
        ImmutableDictionary<DroppedColumnId, DropState>.Empty;

    /// <summary>What each table has published.</summary>
    public Func<ShardTableId, DdlTrail> TrailOf { get; init; } = static _ => default;

    /// <summary>Whether a table has only been told to join. The target has none of the DDLs that it passes meanwhile.
    /// </summary>
    public Func<ShardTableId, bool> IsJoining { get; init; } = static _ => false;

    /// <summary>What the downstream table becomes when all have what they want.</summary>
    public SchemaJoin Joined => SchemaLattice.Join(Wanted());

    /// <summary>Tables that differ from the join: the others wait for them, or need not wait.</summary>
    public ImmutableArray<ShardTableId> Remaining
    {
        get
        {
            if (Joined.Schema is not { } joined)
            {
                return [.. Tables.Keys];
            }

            var isReady = Wanted().ToDictionary(schema => schema, schema => Order(joined, schema) is 0);
            return [.. Tables.Where(table => !isReady[table.Value.Wanted]).Select(table => table.Key)];
        }
    }

    /// <summary>Whether all tables agree, and all have done what they were told.</summary>
    public bool IsResolved =>
        Operations.Values.All(told => told is { Done: true, Stage: ConflictStage.None or ConflictStage.Unlocked })
        && Remaining.IsEmpty;

    /// <summary>A member joins, or has another schema.</summary>
    public OptimistLock With(ShardTableId table, LockTable schema) =>
        this with { Tables = Tables.SetItem(table, schema) };

    /// <summary>A table is told something.</summary>
    public OptimistLock Told(ShardTableId table, OptimistOperation operation) =>
        this with { Operations = Operations.SetItem(table, operation) };

    /// <summary>Marks columns whose DROP was carried out (O11), and frees those that are gone: they may be added again.
    /// </summary>
    public OptimistLock WithDropsDone()
    {
        ImmutableDictionary<DroppedColumnId, DropState> marked = Dropped;
        foreach ((ShardTableId table, OptimistOperation told) in Operations)
        {
            foreach (string column in told.IsCarriedOut ? told.Columns : [])
            {
                DroppedColumnId id = Id.Column(column, table);
                if (marked.ContainsKey(id))
                {
                    marked = marked.SetItem(id, told.ColumnsGone.Contains(column, StringComparer.Ordinal)
                        ? DropState.Done
                        : DropState.PartiallyDone);
                }
            }
        }

        IEnumerable<DroppedColumnId> free = marked.GroupBy(entry => entry.Key.Column, StringComparer.Ordinal)
            .Where(column => column.Any(entry => entry.Value is DropState.Done)
                && column.All(entry => entry.Value is not DropState.NotDone))
            .SelectMany(column => column.Select(entry => entry.Key));
        return this with { Dropped = marked.RemoveRange(free) };
    }

    /// <summary>How two schemas stand to each other; null if they are incomparable.</summary>
    private static int? Order(TableSchema left, TableSchema right) => SchemaLattice.Compare(left, right).Sign;

    // A lock of a thousand tables has a handful of schemas: whatever is decided is decided on these (L6).
    private TableSchema[] Wanted() => [.. Tables.Values.Select(table => table.Wanted).Distinct()];

    private TableSchema[] Accepted() => [.. Tables.Values.Select(table => table.Schema).Distinct()];
}

/// <summary>A table as its lock sees it.</summary>
/// <param name="Schema">What the lock has accepted.</param>
/// <param name="Conflict">What the table wants and cannot have yet; null for nothing.</param>
internal sealed record LockTable(TableSchema Schema, TableSchema? Conflict = null)
{
    /// <summary>The schema that it ends with.</summary>
    public TableSchema Wanted => Conflict ?? Schema;
}

/// <summary>Source, schema, table, by bytes: the order in which tables are joined.</summary>
internal sealed class TableOrder : IComparer<ShardTableId>
{
    public static TableOrder Instance { get; } = new();

    public int Compare(ShardTableId x, ShardTableId y) =>
        string.CompareOrdinal(x.Source, y.Source) is var source and not 0 ? source
        : string.CompareOrdinal(x.Schema, y.Schema) is var schema and not 0 ? schema
        : string.CompareOrdinal(x.Table, y.Table);
}
