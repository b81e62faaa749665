using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>What an operator is told before a table that waits is let go on. Pure.</summary>
internal static class UnlockPreview
{
    /// <param name="before">The lock.</param>
    /// <param name="table">The table that waits.</param>
    /// <param name="change">What it waits with.</param>
    /// <param name="isExecuted">Whether its DDLs are executed downstream.</param>
    public static ImmutableArray<string> Of(
        OptimistLock before, ShardTableId table, ShardChange change, bool isExecuted)
    {
        SchemaJoin now = SchemaLattice.Join(before.Tables.Values.Select(one => one.Schema).Distinct());
        if (now.Schema is not { } schema)
        {
            return ["The resulting target table is unknown, since its shards conflict with each other: "
                + now.Reason];
        }

        if (isExecuted && !TryApply(change.Ddls, ref schema, out string reason))
        {
            return [$"The DDLs do not fit the target table {schema.Definition()}: {reason}"];
        }

        // Their rows have columns that are gone then.
        string[] misfits =
        [
            .. from other in before.Tables
               where other.Key != table && SchemaLattice.Compare(schema, other.Value.Schema).Sign is not >= 0
               select other.Key.Name,
        ];
        string becomes = $"The target table becomes {schema.Definition()}.";
        ImmutableArray<string> notes = misfits is []
            ? [becomes]
            : [becomes, $"Rows of {NameList.Of([.. misfits])} do not fit it, and will stop their subtasks."];
        bool converts = isExecuted && change.Ddls.Select(ShardDdls.Read).OfType<ModifyColumn>().Any(modify =>
            now.Schema.Column(modify.Column)?.Type != schema.Column(modify.Definition.Column.Name)?.Type);
        if (converts && misfits is not [])
        {
            notes = notes.Add(
                "The target also converts the values that it has of those shards. For their own values, wait until "
                + $"all shards agree, and run ao task copy {before.Id.Task} {ShellWord.Of(before.Id.Target)}.");
        }

        return notes.AddRange(
            from add in change.Ddls.Select(ShardDdls.Read).OfType<AddColumn>()
            where before.Dropped.ContainsKey(before.Id.Column(add.Column, table))
            select $"The rows of {table.Name} keep the values that {Quoted.Write(add.Column)} had before its drop. For "
                + $"the source's values, run ao task copy {before.Id.Task} {ShellWord.Of(before.Id.Target)}.");
    }

    private static bool TryApply(ImmutableArray<string> ddls, ref TableSchema schema, out string reason)
    {
        reason = "";
        foreach (DdlStatement statement in ddls.SelectMany(ddl => DdlStatement.Parse(ddl)))
        {
            DdlResult result = statement.Try(schema);
            if (result is not { Effect: not DdlEffect.Conflict, Schema: { } after })
            {
                reason = result.Reason;
                return false;
            }

            schema = after;
        }

        return true;
    }
}
