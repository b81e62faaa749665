namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>What an event of a log does, as filters name it.</summary>
[Flags]
internal enum EventKinds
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
    AllDml = Insert | Update | Delete,
    AllDdl = CreateDatabase | AlterDatabase | DropDatabase | CreateTable | AlterTable | DropTable | TruncateTable
        | RenameTable,
    All = AllDml | AllDdl,
}

/// <summary>The words of filters for <see cref="EventKinds"/>.</summary>
internal static class EventWords
{
    private static readonly ImmutableSortedDictionary<string, EventKinds> Kinds = Enum.GetValues<EventKinds>()
        .ToImmutableSortedDictionary(WordOf, kind => kind, StringComparer.OrdinalIgnoreCase);

    public static ImmutableArray<string> All { get; } = [.. Kinds.Keys];

    /// <returns>Null for a word that means nothing.</returns>
    public static EventKinds? Read(string word) => Kinds.TryGetValue(word, out EventKinds kind) ? kind
        : word.ToLowerInvariant() switch
        {
            "create schema" => EventKinds.CreateDatabase,
            "alter schema" => EventKinds.AlterDatabase,
            "drop schema" => EventKinds.DropDatabase,
            "truncate" => EventKinds.TruncateTable,
            _ => null,
        };

    // TruncateTable is written as truncate table.
    private static string WordOf(EventKinds kind) =>
        string.Concat($"{kind}".Select((letter, at) =>
            char.IsUpper(letter) ? $"{(at > 0 ? " " : "")}{char.ToLowerInvariant(letter)}" : $"{letter}"));
}
