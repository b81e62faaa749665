using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <content>What is compared when DDLs are judged.</content>
internal sealed partial record OptimistLock
{
    private static bool IsAtLeast(TableSchema left, TableSchema right) => Order(left, right) is >= 0;

    /// <summary>Whether schemas have what the tables in conflict want, and none of them the form before it.</summary>
    private bool IsSettled(TableSchema[] schemas) =>
        SchemaLattice.Join(schemas).Schema is { } joined
        && Tables.Values.Where(table => table.Conflict is not null).Distinct().All(table =>
            Order(joined, table.Schema) is null
            && schemas.All(schema => HasForm(schema, table.Schema, table.Conflict!)));

    /// <summary>Tables that have made this change before.</summary>
    private ImmutableArray<ShardTableId> DoneElsewhere(ShardTableId table, TableSchema before, TableSchema after)
    {
        HashSet<TableSchema> changed =
        [
            .. Accepted().Where(other => SchemaLattice.Join(after, other).Schema is { } joined
                && Order(joined, before) is null && HasForm(other, before, after)),
        ];
        return
        [
            .. Tables.Where(other => other.Key != table && changed.Contains(other.Value.Schema))
                .Select(other => other.Key),
        ];
    }

    private static bool HasForm(TableSchema schema, TableSchema before, TableSchema after) =>
        IsAtLeast(SchemaLattice.Join(before, schema).Schema ?? schema, after);

    private TableSchema[] Conflicts() =>
        [.. Tables.Values.Select(table => table.Conflict).OfType<TableSchema>().Distinct()];

    /// <summary>What a DDL that was accepted does to columns, here and downstream.</summary>
    private ColumnChange Look(ShardTableId table, TableSchema before, TableSchema after)
    {
        ColumnSchema[] added = [.. after.Columns.Where(column => before.Column(column.Name) is null)];
        ColumnSchema[] dropped = [.. before.Columns.Where(column => after.Column(column.Name) is null)];
        if (added.Length + dropped.Length is not 1
            || SchemaLattice.Join(With(table, new LockTable(before)).Accepted()).Schema is not { } old
            || SchemaLattice.Join(With(table, new LockTable(after)).Accepted()).Schema is not { } joined)
        {
            return default;
        }

        return Order(old, joined) switch
        {
            <= 0 when added is [{ } column] =>
                new ColumnChange(column, old.Column(column.Name), joined.Column(column.Name)),
            >= 0 when dropped is [{ } column] => new ColumnChange(Dropped: column.Name),
            _ => default,
        };
    }

    private string Contradiction(ShardTableId table, string ddl, TableSchema after)
    {
        (ShardTableId other, LockTable schema) = Tables.FirstOrDefault(entry =>
            entry.Key != table && SchemaLattice.Join(entry.Value.Wanted, after).Schema is null);
        string whom = schema is null ? "the schemas of other tables"
            : $"{other.Name}: {SchemaLattice.Join(schema.Wanted, after).Reason}";
        return $"AO-DDL-5103  {ddl} conflicts with {whom}";
    }

    /// <summary>Who keeps a table waiting: those without the new form, or with the old one.</summary>
    private string Laggards(ShardTableId table, string ddl)
    {
        (TableSchema before, TableSchema after) = (Tables[table].Schema, Tables[table].Wanted);
        string[] others =
        [
            .. from other in Tables
               where other.Key != table
                   && (!HasForm(other.Value.Wanted, before, after) || Order(other.Value.Wanted, before) is not null)
               select other.Key.Name,
        ];
        string more = others.Length > Named ? $" and {others.Length - Named} more" : "";
        return $"{ddl} waits for the same change in {string.Join(", ", others.Take(Named))}{more}.";
    }

    // Names in a message; the listing of locks has all.
    private const int Named = 3;
}

/// <summary>What a DDL does to columns.</summary>
/// <param name="Added">Null for none.</param>
/// <param name="Old">The added column as others have it.</param>
/// <param name="Joined">The added column as it is downstream afterwards.</param>
/// <param name="Dropped">Null for none.</param>
internal readonly record struct ColumnChange(
    ColumnSchema? Added = null, ColumnSchema? Old = null, ColumnSchema? Joined = null, string? Dropped = null)
{
    /// <summary>Why the column cannot be added; null if it can.</summary>
    /// <param name="dropped">Columns that the same list of DDLs has dropped.</param>
    /// <param name="pending">Columns that are not dropped everywhere.</param>
    /// <param name="id">The lock.</param>
    /// <param name="table">Whose DDL it is.</param>
    public string? WhyNot(
        ImmutableArray<string> dropped, ImmutableDictionary<DroppedColumnId, DropState> pending, LockId id,
        ShardTableId table)
    {
        if (Added is not { } column)
        {
            return null;
        }

        ColumnType? other = new[] { Old, Joined }.Select(one => one?.Type)
            .FirstOrDefault(type => type is not null && Length(type) != Length(column.Type));
        return other is not null
            ? $"other tables have {Quoted.Write(column.Name)} as {other}, which has a different length. Use the same "
                + "length."
            : dropped.Contains(column.Name, StringComparer.Ordinal)
                || pending.ContainsKey(id.Column(column.Name, table))
            ? $"{Quoted.Write(column.Name)} was dropped here, but not yet in all tables and in the target. Drop it in "
                + "the other tables, or use another name."
            : null;
    }

    private static (long Length, int Decimals) Length(ColumnType type) => (type.Length, type.Decimals);
}
