using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Schemas;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <content>What is compared when DDLs are judged.</content>
internal sealed partial record OptimistLock
{
    private bool HaveAllArrived => IsSettled(Wanted())
        && !Tables.Where(table => table.Value.Conflict is not null).Select(table => table.Key).DistinctBy(TrailOf)
            .Any(HasLaggard);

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
            .. from other in Tables
               where other.Key != table && changed.Contains(other.Value.Schema) && !IsJoining(other.Key)
               select other.Key,
        ];
    }

    private static bool HasForm(TableSchema schema, TableSchema before, TableSchema after) =>
        IsAtLeast(SchemaLattice.Join(before, schema).Schema ?? schema, after);

    private TableSchema[] Conflicts() =>
        [.. Tables.Values.Select(table => table.Conflict).OfType<TableSchema>().Distinct()];

    private TableSchema[] AcceptedOfOthers(ShardTableId table) =>
        [.. Tables.Where(other => other.Key != table).Select(other => other.Value.Schema).Distinct()];

    /// <summary>Whether a table's rows would get other values than in its source, because the target has the result of
    /// its statements already: a column under its new name, or one that was filled at another time.</summary>
    private static bool LosesValues(AlterTable?[] parts, TableSchema before, TableSchema[] others) =>
        others is not [] && (ShardDdls.RenamedColumns(parts, before).Any() || parts.Any(part =>
            part is AddColumn { Definition.Column: var column } && before.Column(column.Name) is null
            && (DdlPlan.HasUnloggedValues(column, before, isSpread: true) || DependsOnUpdates(column, before))
            && others.Any(other => other.Column(column.Name) is not null)));

    /// <summary>Whether the target has given a shard's rows other values than its own ADD COLUMN gives them, if it has
    /// updated them in between.</summary>
    private static bool DependsOnUpdates(ColumnSchema column, TableSchema table) => column.IsUpdateTime
        || (column.Default is { IsExpression: true, Text: var expression }
            && DdlPlan.NamesColumn(expression, table));

    /// <summary>Whether another table is still at a definition that this one has had. Its columns can have the names
    /// that this one wants by chance, such as before <c>DROP b, RENAME a TO b</c>.</summary>
    private bool HasLaggard(ShardTableId table)
    {
        var own = new ShardVersion(Tables[table].Schema, TrailOf(table));
        return own.Trail.Text is not null && Tables.Where(other => other.Value.Conflict is null)
            .Select(other => new ShardVersion(other.Value.Schema, TrailOf(other.Key))).Distinct()
            .Any(other => other.IsBehind(own));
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
        if (others is [])
        {
            return $"{ddl} waits for shards that have not yet made the earlier changes of this one.";
        }

        string more = others.Length > Named ? $" and {others.Length - Named} more" : "";
        return $"{ddl} waits for the same change in {string.Join(", ", others.Take(Named))}{more}.";
    }

    // Names in a message; the listing of locks has all.
    private const int Named = 3;
}
