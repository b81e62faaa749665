using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Workers.Changes;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>States as notes of a checkpoint: one for each table, so that a batch writes only what has changed.
/// </summary>
internal static class SyncNotes
{
    private const string Whole = "state";
    private const string Uncopied = "uncopied";
    private const string Table = "table/";
    private const string Indexes = "indexes/";
    private const string Remains = "remains/";
    private const string Trails = "trail/";

    /// <returns>Null if there are none.</returns>
    public static SyncState? Read(ImmutableSortedDictionary<string, string> notes)
    {
        if (!notes.TryGetValue(Whole, out string? whole))
        {
            return null;
        }

        return JsonSerializer.Deserialize(whole, SyncJson.Default.SyncState)! with
        {
            Memory = DdlMemory.Read(notes),
            Indexes = ByTable(notes, Indexes),
            FormerTrails = ByTable(notes, Trails),
            Remains = notes.Where(note => note.Key.StartsWith(Remains, StringComparison.Ordinal))
                .Select(note => JsonSerializer.Deserialize(note.Value, SyncJson.Default.Remains)!)
                .ToImmutableSortedDictionary(remains => remains.Target, remains => remains),
            Uncopied = notes.TryGetValue(Uncopied, out string? names)
                ? [.. JsonSerializer.Deserialize(names, SyncJson.Default.TableNameArray)!]
                : ImmutableSortedSet<TableName>.Empty,
            Tables = notes.Where(note => note.Key.StartsWith(Table, StringComparison.Ordinal))
                .ToImmutableSortedDictionary(
                note => TableName.Parse(note.Key[Table.Length..]),
                note => JsonSerializer.Deserialize(note.Value, SyncJson.Default.SyncTable)!),
        };
    }

    /// <summary>How the note of each table that goes to a target begins.</summary>
    public static string StartOfTable(TableName target) =>
        $"{{\"target\":{JsonSerializer.Serialize(target, SyncJson.Default.TableName)},";

    /// <summary>What makes the notes of one state those of another; null for a note that goes.</summary>
    public static ImmutableArray<KeyValuePair<string, string?>> Changes(SyncState? stored, SyncState now)
    {
        // A DDL that was not carried out is found again, maybe as another one that an operator has put there.
        SyncState whole = now.Wait is { Operation: 0 } ? now with { Wait = null } : now;
        var notes = ImmutableArray.CreateBuilder<KeyValuePair<string, string?>>();
        notes.Add(new(Whole, JsonSerializer.Serialize(whole, SyncJson.Default.SyncState)));
        notes.AddRange(
            from change in TableChanges.Between(stored?.Tables ?? now.Tables.Clear(), now.Tables)
            let note = change.After is null ? null : JsonSerializer.Serialize(change.After, SyncJson.Default.SyncTable)
            select KeyValuePair.Create($"{Table}{change.Name}", note));

        if (!ReferenceEquals(stored?.Uncopied ?? ImmutableSortedSet<TableName>.Empty, now.Uncopied))
        {
            string names = JsonSerializer.Serialize([.. now.Uncopied], SyncJson.Default.TableNameArray);
            notes.Add(new(Uncopied, now.Uncopied.IsEmpty ? null : names));
        }

        notes.AddRange(Changes(Indexes, stored?.Indexes, now.Indexes, static sql => sql));
        notes.AddRange(Changes(Trails, stored?.FormerTrails, now.FormerTrails, static trail => trail));
        notes.AddRange(Changes(
            Remains, stored?.Remains, now.Remains,
            static one => JsonSerializer.Serialize(one, SyncJson.Default.Remains)));
        notes.AddRange(now.Memory.ChangesSince(stored?.Memory ?? DdlMemory.Empty));
        return notes.DrainToImmutable();
    }

    private static ImmutableSortedDictionary<TableName, string> ByTable(
        ImmutableSortedDictionary<string, string> notes, string prefix) =>
        notes.Where(note => note.Key.StartsWith(prefix, StringComparison.Ordinal))
            .ToImmutableSortedDictionary(note => TableName.Parse(note.Key[prefix.Length..]), note => note.Value);

    private static IEnumerable<KeyValuePair<string, string?>> Changes<T>(
        string prefix, ImmutableSortedDictionary<TableName, T>? stored, ImmutableSortedDictionary<TableName, T> now,
        Func<T, string> write)
        where T : class
    {
        stored ??= now.Clear();
        foreach (TableName table in ReferenceEquals(stored, now) ? [] : stored.Keys.Union(now.Keys))
        {
            T? value = now.GetValueOrDefault(table);
            if (!ReferenceEquals(value, stored.GetValueOrDefault(table)))
            {
                yield return new($"{prefix}{table}", value is null ? null : write(value));
            }
        }
    }
}

/// <summary>The contracts of notes.</summary>
[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.KebabCaseLower,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    UseStringEnumConverter = true,
    Converters = [typeof(TableSchemaJson), typeof(LogPositionJson)])]
[JsonSerializable(typeof(SyncState))]
[JsonSerializable(typeof(SyncTable))]
[JsonSerializable(typeof(Remains))]
[JsonSerializable(typeof(GhostRun))]
[JsonSerializable(typeof(TableName[]))]
internal sealed partial class SyncJson : JsonSerializerContext;

/// <summary>A schema in JSON is its CREATE TABLE statement.</summary>
internal sealed class TableSchemaJson : JsonConverter<TableSchema>
{
    public override TableSchema Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        TableSchema.Parse(reader.GetString()!);

    public override void Write(Utf8JsonWriter writer, TableSchema value, JsonSerializerOptions options) =>
        writer.WriteStringValue(TableText.Create("`t`", value));
}

/// <summary>A position in JSON is its text.</summary>
internal sealed class LogPositionJson : JsonConverter<LogPosition>
{
    public override LogPosition Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        LogPosition.Parse(reader.GetString()!);

    public override void Write(Utf8JsonWriter writer, LogPosition value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
