namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>The columns of a merged table that say which shard a row is from. They end each of its unique keys, so
/// that rows of different shards never collide.</summary>
/// <param name="Columns">In lower case.</param>
internal sealed record ShardKeys(ImmutableArray<string> Columns)
{
    /// <summary>Characters of such a column: as many as a name has.</summary>
    public const int Length = 64;

    public static ShardKeys None { get; } = new([]);

    /// <summary>With the columns that it lacks, and the keys that it has.</summary>
    public TableSchema AddTo(TableSchema table) => Columns.Where(name => table.Column(name) is null).Aggregate(
        table,
        (before, name) => before.Add(new ColumnSchema(
            name, new ColumnType("VARCHAR") { Length = Length, Charset = Charset.Collated("utf8mb4_bin") })
        {
            IsNullable = false,
            Default = new DefaultValue(""),
        }));

    /// <summary>The table that is created for a shard.</summary>
    public TableSchema Extend(TableSchema shard) =>
        Columns.IsEmpty ? shard : IndexDraft.WithStandIns(
            AddTo(shard).With([.. shard.Indexes.Select(Extend)]), shard.ForeignKeys.Where(AreIn), shard);

    /// <summary>Whether a foreign key includes them. No index of a shard serves it then.</summary>
    public bool AreIn(ForeignKey key) => key.Columns.Intersect(Columns, StringComparer.Ordinal).Any();

    public IndexSchema Extend(IndexSchema index) => index.IsUnique
        ? index with
        {
            Columns = index.Columns.AddRange(
                from name in Columns
                where !index.Columns.Any(part => part.Name.Is(name))
                select new IndexColumn(name)),
        }
        : index;

    /// <summary>A merged table with its keys as the shards know them.</summary>
    public TableSchema Strip(TableSchema merged) => Columns.IsEmpty ? merged : merged.With(
    [
        .. from index in merged.Indexes
           let own = Columns.Aggregate(index, (rest, name) => rest.Without(name))
           select index.IsUnique && !own.Columns.IsEmpty ? own : index,
    ]);
}
