using System.Buffers;
using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Stores a feed's change as the columns of its rows, and maps them when it is delivered. So an actor gets
/// the values that a handler of its own version would get. Thread-safe.</summary>
/// <remarks>A change that an application creates has no columns. It is the JSON of its objects, as are all changes of
/// release 0.4.0. That release expects objects where this format has arrays, so it fails instead of misreading.
/// </remarks>
internal sealed class ChangeCodec<T>(KnownMigrations migrations) : ICodec<Change<T>>
    where T : class
{
    private readonly CheckedJson<Change<T>> _objects = new(JsonRole.Report);
    private readonly ConditionalWeakTable<ChangeTable, Layout> _layouts = [];
    private readonly ConcurrentDictionary<Origin, (ChangeTable Table, Cell[] Added)> _tables = [];

    /// <summary>For a process that does not declare the feed.</summary>
    public ChangeCodec()
        : this(new KnownMigrations())
    {
    }

    private static ReadOnlySpan<byte> Start => "{\"source\":"u8;

    public void Write(Change<T> value, IBufferWriter<byte> to)
    {
        if (value.Source is not { } source)
        {
            _objects.Write(value, to);
            return;
        }

        Layout layout = _layouts.GetValue(source.Table, LayoutOf);
        using var json = new Utf8JsonWriter(to);
        json.WriteStartObject();
        json.WritePropertyName("source");
        json.WriteRawValue(layout.Source, skipInputValidation: true);
        json.WriteString("kind", value.Kind.ToString());
        json.WriteNumber("ts", value.Ts);
        json.WriteNumber("number", value.Number);
        WriteChanged(json, source, layout.Unread);
        WriteRow(json, "before", value.Before is null ? null : source.Before, layout.Columns);
        WriteRow(json, "after", value.After is null ? null : source.After, layout.Columns);
        json.WriteEndObject();
    }

    public Change<T> Read(ReadOnlySpan<byte> from)
    {
        if (!from.StartsWith(Start))
        {
            return _objects.Read(from);
        }

        var stored = JsonElement.Parse(from);
        (ChangeTable table, Cell[] added) = TableOf(stored);
        ChangeKind kind = Enum.Parse<ChangeKind>(stored.GetProperty("kind").GetString()!);
        return new Change<T>(kind, ReadRow(stored, "before", table, added), ReadRow(stored, "after", table, added))
        {
            Table = table.ToString(),
            Ts = stored.GetProperty("ts").GetInt64(),
            Number = stored.GetProperty("number").GetInt64(),
        };
    }

    private static Layout LayoutOf(ChangeTable table)
    {
        MappingPlan plan = RowMapper<T>.PlanOf(table);
        IEnumerable<int> ofOthers = table.NamesOfOtherVersions.Select(table.Resolve).Where(column => column >= 0);
        int[] columns = [.. plan.UsedColumns.Union(ofOthers).Order()];
        IEnumerable<UnreadColumn> unread =
            from added in table.Added
            let at = table.Resolve(added.Name)
            where !columns.Contains(at)
            select new UnreadColumn(added.Name, at, StoredCell.Read(added.Value, added.Kind));
        return new Layout(columns, StoredJson.Write(StoredTable.Of(table, plan, columns)).ToByteArray(), [.. unread]);
    }

    /// <summary>A later version may read a column that no running one does. It takes the migration's value for it,
    /// unless it is named here.</summary>
    private static void WriteChanged(Utf8JsonWriter json, Change change, UnreadColumn[] unread)
    {
        bool isStarted = false;
        foreach (UnreadColumn column in unread)
        {
            if (column.IsUnchangedIn(change.Before) && column.IsUnchangedIn(change.After))
            {
                continue;
            }

            if (!isStarted)
            {
                json.WriteStartArray("changed");
                isStarted = true;
            }

            json.WriteStringValue(column.Name);
        }

        if (isStarted)
        {
            json.WriteEndArray();
        }
    }

    private static void WriteRow(Utf8JsonWriter json, string name, ChangeRow? row, int[] columns)
    {
        if (row is null)
        {
            return;
        }

        json.WriteStartArray(name);
        foreach (int column in columns)
        {
            StoredCell.Write(json, row.Cells[column], row.Table.Columns[column].Kind);
        }

        json.WriteEndArray();
    }

    private static T? ReadRow(JsonElement stored, string name, ChangeTable table, Cell[] added)
    {
        if (!stored.TryGetProperty(name, out JsonElement values))
        {
            return null;
        }

        IEnumerable<Cell> cells =
            values.EnumerateArray().Select((value, at) => StoredCell.Read(value, table.Columns[at].Kind));
        return new ChangeRow([.. cells, .. added], table).To<T>();
    }

    // A table keeps its plan, so the commands of one version of a table share it.
    private (ChangeTable Table, Cell[] Added) TableOf(JsonElement stored)
    {
        if (_tables.Count >= Limits.CachedTables)
        {
            _tables.Clear();
        }

        string changed = stored.TryGetProperty("changed", out JsonElement names) ? names.GetRawText() : "[]";
        return _tables.GetOrAdd(
            new Origin(stored.GetProperty("source").GetRawText(), changed, migrations.Version),
            static (origin, migrations) =>
            {
                StoredTable table = JsonSerializer.Deserialize<StoredTable>(origin.Source, StoredJson.Options)!;
                return table.For(
                    typeof(T), migrations.Of(new(table.Schema, table.Table)),
                    JsonSerializer.Deserialize<string[]>(origin.Changed)!);
            },
            migrations);
    }

    private readonly record struct Origin(string Source, string Changed, long Migrations);

    private sealed record Layout(int[] Columns, byte[] Source, UnreadColumn[] Unread);

    /// <summary>An added column that is not stored.</summary>
    /// <param name="Name">As in the column history.</param>
    /// <param name="At">Its index; -1 if the feed's rules leave it out.</param>
    /// <param name="Value">The migration's.</param>
    private sealed record UnreadColumn(string Name, int At, Cell Value)
    {
        public bool IsUnchangedIn(ChangeRow? row) => row is null || (At >= 0 && row.Cells[At].Equals(Value));
    }
}
