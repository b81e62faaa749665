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
internal sealed class ChangeCodec<T> : ICodec<Change<T>>
    where T : class
{
    private readonly CheckedJson<Change<T>> _objects = new(JsonRole.Report);
    private readonly ConditionalWeakTable<ChangeTable, Layout> _layouts = [];
    private readonly ConcurrentDictionary<string, ChangeTable> _tables = new(StringComparer.Ordinal);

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
        ChangeTable table = TableOf(stored.GetProperty("source"));
        ChangeKind kind = Enum.Parse<ChangeKind>(stored.GetProperty("kind").GetString()!);
        return new Change<T>(kind, ReadRow(stored, "before", table), ReadRow(stored, "after", table))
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
        return new Layout(columns, StoredJson.Write(StoredTable.Of(table, plan, columns)).ToByteArray());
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

    private static T? ReadRow(JsonElement stored, string name, ChangeTable table)
    {
        if (!stored.TryGetProperty(name, out JsonElement values))
        {
            return null;
        }

        Cell[] cells = [.. table.Columns.Select((column, at) => StoredCell.Read(values[at], column.Kind))];
        return new ChangeRow(cells, table).To<T>();
    }

    // A table keeps its plan, so the commands of one version of a table share it.
    private ChangeTable TableOf(JsonElement source)
    {
        if (_tables.Count >= Limits.CachedTables)
        {
            _tables.Clear();
        }

        return _tables.GetOrAdd(
            source.GetRawText(),
            static text => JsonSerializer.Deserialize<StoredTable>(text, StoredJson.Options)!.For(typeof(T)));
    }

    private sealed record Layout(int[] Columns, byte[] Source);
}
