namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>A shard as it is compared with the others. Pure.</summary>
/// <param name="Schema">See <see cref="ShardForms.ForLocks"/>.</param>
internal sealed record ShardVersion(TableSchema Schema, DdlTrail Trail)
{
    /// <returns>Null if the schema cannot be read. The shard's lock reports that.</returns>
    public static ShardVersion? TryRead(string schema, string? trail, Func<string, TableSchema>? read = null)
    {
        try
        {
            return new ShardVersion(read?.Invoke(schema) ?? TableSchema.Parse(schema), new DdlTrail(trail));
        }
        catch (DdlException)
        {
            return null;
        }
    }

    /// <summary>Whether this shard will never come to the DDL that another one has reached. Its trail lacks what it
    /// passed before the task began, so its definition counts too.</summary>
    public bool HasPassed(ShardVersion waiter, ImmutableArray<string> ddls, ShardMode mode)
    {
        if (Trail.HasPassed(waiter.Trail, waiter.Schema, ddls))
        {
            return true;
        }

        // One that is behind can have the result by chance.
        if (IsBehind(waiter) && !ShardForms.ColumnsOf(Schema).Is(ShardForms.ColumnsOf(waiter.Schema)))
        {
            return false;
        }

        if (ShardDdls.HaveRenamedIn(Schema, ddls, waiter.Schema) || HasBegunAfter(waiter, ddls))
        {
            return true;
        }

        if (mode is ShardMode.Pessimistic)
        {
            return ShardDdls.AreNeedlessIn(Schema, ddls, waiter.Schema)
                || (ShardDdls.ChangeOnlyIndexes(ddls) && waiter.IsBehind(this));
        }

        // An optimistic lock judges all else by itself, also shards that have gone different ways from one definition.
        return !waiter.IsBehind(this) && ShardDdls.HaveAddedAndChangedIn(Schema, ddls, waiter.Schema);
    }

    /// <summary>Whether this shard is at a definition that another one has left.</summary>
    public bool IsBehind(ShardVersion other) =>
        other.Trail.LeadOver(Trail, ShardForms.ColumnsOf(Schema)) is not Lead.None;

    /// <summary>Whether this shard began the task with the columns that the DDLs lead to, and has changed them since,
    /// so that its definition no longer shows it.</summary>
    private bool HasBegunAfter(ShardVersion waiter, ImmutableArray<string> ddls)
    {
        string before = ShardForms.ColumnsOf(waiter.Schema);
        string after = ShardForms.ColumnsOf(
            ddls.Aggregate(waiter.Schema, (schema, ddl) => ShardDdls.Read(ddl)?.Try(schema).Schema ?? schema));
        return !after.Is(before) && Trail.BeginsAt(after) && Trail.LeadOver(waiter.Trail, after) is not Lead.None;
    }
}
