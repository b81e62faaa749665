using System.Globalization;
using System.Text.Json;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Changes;

/// <summary>What earlier statements have said that later ones depend on. Part of the checkpoint; immutable.</summary>
internal sealed record DdlMemory
{
    private const string SeenNote = "ddl-seen";
    private const string DatabaseNote = "database/";
    private const string RunNote = "ghost/";

    public static DdlMemory Empty { get; } = new();

    /// <summary>The last statement that has changed it. Those up to there change nothing when they are read again.
    /// </summary>
    public LogPosition Seen { get; init; } = LogPosition.Start;

    /// <summary>The collation or charset of each database of a server.</summary>
    public ImmutableSortedDictionary<string, string> Databases { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Online schema changes, numbered in the order in which they began.</summary>
    public ImmutableSortedDictionary<long, GhostRun> Runs { get; init; } =
        ImmutableSortedDictionary<long, GhostRun>.Empty;

    public static DdlMemory Read(ImmutableSortedDictionary<string, string> notes)
    {
        IEnumerable<KeyValuePair<string, string>> Under(string prefix) =>
            from note in notes
            where note.Key.StartsWith(prefix, StringComparison.Ordinal)
            select KeyValuePair.Create(note.Key[prefix.Length..], note.Value);

        return new DdlMemory
        {
            Seen = LogPosition.Parse(notes.GetValueOrDefault(SeenNote, "")),
            Databases = Empty.Databases.AddRange(Under(DatabaseNote)),
            Runs = Under(RunNote).ToImmutableSortedDictionary(
                note => long.Parse(note.Key, CultureInfo.InvariantCulture),
                note => JsonSerializer.Deserialize(note.Value, SyncJson.Default.GhostRun)!),
        };
    }

    /// <summary>What makes the notes of an earlier memory those of this one; null for a note that goes.</summary>
    public IEnumerable<KeyValuePair<string, string?>> ChangesSince(DdlMemory stored) => ReferenceEquals(this, stored)
        ? []
        : Changes(DatabaseNote, stored.Databases, Databases, word => word)
            .Concat(Changes(
                RunNote, stored.Runs, Runs, run => JsonSerializer.Serialize(run, SyncJson.Default.GhostRun)))
            .Concat(Seen == stored.Seen ? [] : [new(SeenNote, $"{Seen}")]);

    /// <summary>A statement with the charset that its table would inherit now.</summary>
    public LoggedDdl Place(WrittenDdl written, LogPosition position) => new(
        written.Session is not null && written.Head().Tables is [var table, ..]
            ? written with { Inherited = Databases.GetValueOrDefault(Known(table.Schema)) }
            : written,
        position);

    /// <summary>After a statement of a server.</summary>
    public DdlMemory With(SchemaStatement statement) => statement switch
    {
        { Kind: DdlKind.DropSchema } => this with { Databases = Databases.Remove(statement.Schema) },
        { Charset.IsNone: true } => this,
        { IfMissing: true } when Databases.ContainsKey(statement.Schema) => this,
        { Kind: DdlKind.CreateSchema } => With(statement.Schema, statement.Charset),
        _ => With(Known(statement.Schema), statement.Charset),
    };

    private static IEnumerable<KeyValuePair<string, string?>> Changes<TKey, T>(
        string prefix, ImmutableSortedDictionary<TKey, T> before, ImmutableSortedDictionary<TKey, T> now,
        Func<T, string> write)
        where TKey : notnull
        where T : class =>
        from key in before.Keys.Union(now.Keys)
        let value = now.GetValueOrDefault(key)
        where !ReferenceEquals(value, before.GetValueOrDefault(key))
        select KeyValuePair.Create<string, string?>($"{prefix}{key}", value is null ? null : write(value));

    private DdlMemory With(string database, Charset charset) => this with
    {
        Databases = Databases.SetItem(
            database, charset.In(Charset.OfWord(Databases.GetValueOrDefault(database, ""))).Word),
    };

    /// <summary>With <c>lower_case_table_names</c>, a statement may name a database in other capitals.</summary>
    private string Known(string database) => Databases.ContainsKey(database) ? database
        : Databases.Keys.FirstOrDefault(name => name.Equals(database, StringComparison.OrdinalIgnoreCase), database);
}

/// <summary>One run of gh-ost or pt-online-schema-change.</summary>
/// <param name="Ghost">The table that it fills.</param>
/// <param name="Real">The table that it is to replace.</param>
/// <param name="Begun">Where the ghost table was created.</param>
internal sealed record GhostRun(TableName Ghost, TableName Real, LogPosition Begun)
{
    /// <summary>Where the ghost table was renamed or dropped; null before. The run is kept while the log may be read
    /// again from before there.</summary>
    public LogPosition? Ended { get; init; }

    /// <summary>The columns that the ghost table began with; null if it was created like the real one.</summary>
    public string? Columns { get; init; }

    public ImmutableArray<WrittenDdl> Statements { get => field.IsDefault ? [] : field; init; }

    /// <summary>Why its statements do not say what becomes of the real table; null if they do.</summary>
    public string? Flaw { get; init; }

    public static string ColumnsOf(TableSchema table) => string.Join(
        ", ", table.Columns.Select(column => $"{column.Name} {column.Type.Name} {column.Type.Charset.Name}".TrimEnd()));

    public bool Covers(LogPosition position) => Begun < position && (Ended is not { } end || position <= end);
}
