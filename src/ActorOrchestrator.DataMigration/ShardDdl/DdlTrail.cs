namespace ActorOrchestrator.DataMigration.ShardDdl;

/// <summary>The last DDLs that a shard has passed, oldest first. Comparing two trails shows which shard is ahead, even
/// if it has returned to an earlier definition. Pure.</summary>
/// <param name="Text">For each DDL, the digests of the columns before it and of its statements, and a sign that says
/// which <see cref="Lead"/> it gave.</param>
internal readonly record struct DdlTrail(string? Text)
{
    public const int MaxLength = 100;

    private const int KeyLength = 2 * ShardForms.DigestLength;
    private const int EntryLength = KeyLength + 1;
    private const char Additive = '+';
    private const char Resizing = '~';
    private const char Breaking = '!';

    /// <param name="before">See <see cref="ShardForms.ForLocks"/>.</param>
    public DdlTrail After(TableSchema before, ImmutableArray<string> ddls)
    {
        string text = $"{Text}{KeyOf(before, ddls)}{SignOf(before, ddls)}";
        return new(text[Math.Max(0, text.Length - (MaxLength * EntryLength))..]);
    }

    /// <summary>Whether this shard has already passed the DDL that another one has reached.</summary>
    public bool HasPassed(DdlTrail other, TableSchema before, ImmutableArray<string> ddls)
    {
        string key = KeyOf(before, ddls);
        return Count(key) > other.Count(key);
    }

    /// <param name="columns">A <see cref="ShardForms.ColumnsOf"/>.</param>
    public bool BeginsAt(string columns) => Text?.StartsWith(columns, StringComparison.Ordinal) is true;

    /// <summary>What this shard has passed since it was where another one is now.</summary>
    /// <param name="columns">The other's <see cref="ShardForms.ColumnsOf"/>.</param>
    public Lead LeadOver(DdlTrail other, string columns)
    {
        string[] entries = Entries();
        for (int i = 0; i < entries.Length; i++)
        {
            string key = entries[i][..KeyLength];
            if (key.StartsWith(columns, StringComparison.Ordinal) && Count(entries[..(i + 1)], key) > other.Count(key))
            {
                return entries[i..].Max(LeadOf);
            }
        }

        return Lead.None;
    }

    private static char SignOf(TableSchema before, ImmutableArray<string> ddls)
    {
        string[] others = [.. ddls.Where(ddl => !ShardDdls.IsAdditive([ddl], before))];
        if (others is [])
        {
            return Additive;
        }

        return others.All(ddl => ShardDdls.IsResizing(ddl, before)) ? Resizing : Breaking;
    }

    private static Lead LeadOf(string entry) => entry[^1] switch
    {
        Additive => Lead.Additive,
        Resizing => Lead.Resizing,
        _ => Lead.Breaking,
    };

    private static string KeyOf(TableSchema before, ImmutableArray<string> ddls) =>
        ShardForms.ColumnsOf(before) + ShardForms.Digest(ddls);

    private static int Count(string[] entries, string key) =>
        entries.Count(entry => entry.StartsWith(key, StringComparison.Ordinal));

    private int Count(string key) => Count(Entries(), key);

    private string[] Entries() => [.. (Text ?? "").Chunk(EntryLength).Select(entry => new string(entry))];
}

internal enum Lead
{
    None,

    /// <summary>The merged table can take the rows of the shard that is behind.</summary>
    Additive,

    /// <summary>Columns have also become wider or narrower, which an optimistic lock lets each shard do alone.
    /// </summary>
    Resizing,
    Breaking,
}
