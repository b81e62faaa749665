namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>What an event of a log does, as filters name it.</summary>
[Flags]
internal enum EventKinds : long
{
    None = 0,
    Insert = 1,
    Update = 1 << 1,
    Delete = 1 << 2,
    CreateDatabase = 1 << 3,
    AlterDatabase = 1 << 4,
    DropDatabase = 1 << 5,
    CreateTable = 1 << 6,
    AlterTable = 1 << 7,
    DropTable = 1 << 8,
    TruncateTable = 1 << 9,
    RenameTable = 1 << 10,
    CreateIndex = 1 << 11,
    DropIndex = 1 << 12,
    CreateView = 1 << 13,
    DropView = 1 << 14,
    AddTablePartition = 1L << 15,
    DropTablePartition = 1L << 16,
    TruncateTablePartition = 1L << 17,
    ReorganizeTablePartition = 1L << 18,
    CoalesceTablePartition = 1L << 19,
    RebuildTablePartition = 1L << 20,
    SplitTablePartition = 1L << 21,
    ExchangeTablePartition = 1L << 22,
    AddForeignKey = 1L << 23,
    DropForeignKey = 1L << 24,
    ValueRangeDecrease = 1L << 25,
    PrecisionDecrease = 1L << 26,
    ModifyColumn = 1L << 27,
    RenameColumn = 1L << 28,
    RenameIndex = 1L << 29,
    DropColumn = 1L << 30,
    DropPrimaryKey = 1L << 31,
    DropUniqueKey = 1L << 32,
    ModifyDefaultValue = 1L << 33,
    ModifyConstraint = 1L << 34,
    ModifyColumnsOrder = 1L << 35,
    ModifyCharset = 1L << 36,
    ModifyCollation = 1L << 37,
    RemoveAutoIncrement = 1L << 38,
    ModifyStorageEngine = 1L << 39,

    /// <summary>DROP INDEX as a part of ALTER TABLE. Filters have no word for it.</summary>
    DropOtherKey = 1L << 40,

    /// <summary>All that tell the parts of an ALTER TABLE apart. Filters have no word for it.</summary>
    Parts = (DropOtherKey << 1) - AddTablePartition,
    IncompatibleDdlChanges = DropDatabase | DropTable | TruncateTable | RenameTable | DropIndex
        | (Parts & ~(AddTablePartition | AddForeignKey | DropForeignKey)),
    AllDml = Insert | Update | Delete,
    AllDdl = CreateDatabase | AlterDatabase | DropDatabase | CreateTable | AlterTable | DropTable | TruncateTable
        | RenameTable,
    All = AllDml | AllDdl,
}

/// <summary>The words of filters for <see cref="EventKinds"/>.</summary>
internal static class EventWords
{
    private static readonly ImmutableSortedDictionary<string, EventKinds> Kinds = Enum.GetValues<EventKinds>()
        .Where(kind => kind is not (EventKinds.DropOtherKey or EventKinds.Parts))
        .ToImmutableSortedDictionary(WordOf, kind => kind, StringComparer.OrdinalIgnoreCase);

    public static ImmutableArray<string> All { get; } = [.. Kinds.Keys];

    /// <summary>All that some words name.</summary>
    public static EventKinds Read(IEnumerable<string> words) =>
        words.Aggregate(EventKinds.None, (kinds, word) => kinds | (Read(word) ?? EventKinds.None));

    /// <returns>Null for a word that means nothing.</returns>
    public static EventKinds? Read(string word) => Kinds.TryGetValue(word, out EventKinds kind) ? kind
        : word.ToLowerInvariant() switch
        {
            "create schema" => EventKinds.CreateDatabase,
            "alter schema" => EventKinds.AlterDatabase,
            "drop schema" => EventKinds.DropDatabase,
            "none ddl" or "none dml" => EventKinds.None,
            "truncate" => EventKinds.TruncateTable,
            _ => null,
        };

    // TruncateTable is written as truncate table.
    private static string WordOf(EventKinds kind) =>
        string.Concat($"{kind}".Select((letter, at) =>
            char.IsUpper(letter) ? $"{(at > 0 ? " " : "")}{char.ToLowerInvariant(letter)}" : $"{letter}"));
}
