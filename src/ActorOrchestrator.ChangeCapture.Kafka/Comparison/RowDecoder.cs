using System.Text.Json.Nodes;
using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Values;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Rebuilds the row that a record stands for, in the present definition of its table. Pure.</summary>
/// <remarks>The table may no longer have the row. A field of the key takes precedence, since it is never masked.
/// </remarks>
internal sealed class RowDecoder(FeedSpec spec, ChangeTable table, ChangeTable sent)
{
    private readonly DebeziumSpec _settings = spec.Debezium!;

    private readonly OutboxSpec? _outbox =
        spec.IsOutboxTable(table.Id) ? spec.Debezium!.Transforms.OfType<OutboxSpec>().First() : null;

    /// <summary>Whether only the table can confirm a key: milliseconds are also valid microseconds, and hexadecimal
    /// digits valid base64. The key must be indexed, and have been written without loss.</summary>
    public bool NeedsLookup
    {
        get
        {
            ChangeColumn[] key = [.. table.Key.Select(at => table.Columns[at])];
            return _outbox is null && !key.Except(sent.Key.Select(at => sent.Columns[at])).Any()
                && key.Any(column => column.Kind is not (ColumnKind.Integer or ColumnKind.Text)) && key.All(IsExact);
        }
    }

    public ChangeTable Table => table;

    /// <summary>The key of an outbox's event is the value of one column.</summary>
    public JsonObject FieldsOf(RecordPart key) => _outbox is null
        ? key.Payload as JsonObject ?? StructFields($"{key.Payload}")
        : new() { [_outbox.Key] = key.Payload?.DeepClone() };

    public ChangeRow RowOf(RecordPart key, RecordPart value)
    {
        JsonObject keyFields = FieldsOf(key);
        JsonObject valueFields = (value["after"] ?? value["before"] ?? value.Payload) as JsonObject ?? [];
        bool isRaw = key.Format is RecordPart.Raw;
        return new ChangeRow([.. table.Columns.Select(CellOf)], table);

        Cell CellOf(ChangeColumn column, int at)
        {
            ColumnSchema definition =
                DeclaredType.Apply(_settings.Columns.Declared, $"{table}.{column.Name}", table.Definitions[at]);
            var decoder = new ColumnDecoder(column, definition, _settings.Columns);
            string name = FieldName(column);
            if (_outbox is not null)
            {
                bool isWrapped = _outbox.Placements.Any(one => one.Kind is PlacementKind.Envelope);
                return name switch
                {
                    _ when name.Equals(_outbox.Key, StringComparison.Ordinal) => Whole(key, key.Payload),
                    _ when name.Equals(_outbox.Payload, StringComparison.Ordinal) =>
                        Whole(value, isWrapped ? value["payload"] : value.Payload),
                    _ => decoder.Placeholder,
                };
            }

            if (keyFields.TryGetPropertyValue(name, out JsonNode? field))
            {
                return decoder.Decode(field, isRaw);
            }

            return valueFields.TryGetPropertyValue(name, out field)
                ? decoder.Decode(field, isRaw: false)
                : decoder.Placeholder;

            Cell Whole(RecordPart part, JsonNode? payload)
            {
                bool keepsBytes = column.Kind is ColumnKind.Bytes && _settings.Columns.Binaries is BinaryMode.Bytes
                    && definition.Type.Family is not ColumnFamily.Address;
                return keepsBytes && (part.Format is RecordPart.Raw || payload is JsonObject)
                    ? Cell.Of(CellKind.Bytes, part.Bytes)
                    : decoder.Decode(payload, part.Format is RecordPart.Raw);
            }
        }
    }

    /// <summary>What the outbox must hold for an event. A rebuilt row fits any choice of the key column.</summary>
    /// <returns>Null unless the id is the primary key, and both it and the key are texts or integers.</returns>
    public (Cell Id, int KeyColumn)? EventOf(string? idHeader)
    {
        int key = table.Columns.Select(FieldName).ToList().IndexOf(_outbox?.Key ?? "");
        if (idHeader is null || key < 0 || table.Key is not [var id] || !IsPlain(id) || !IsPlain(key)
            || !FieldName(table.Columns[id]).Equals(_outbox!.Id, StringComparison.Ordinal))
        {
            return null;
        }

        var decoder = new ColumnDecoder(table.Columns[id], table.Definitions[id], _settings.Columns);
        return (decoder.Decode(idHeader, isRaw: true), key);

        bool IsPlain(int at) => table.Columns[at].Kind is ColumnKind.Text or ColumnKind.Integer;
    }

    private string FieldName(ChangeColumn column) => ConnectNames.OfField(column.Name, _settings.Columns.Names);

    private bool IsExact(ChangeColumn column) => column.Kind switch
    {
        ColumnKind.Float or ColumnKind.Double or ColumnKind.Geometry or ColumnKind.Point => false,
        ColumnKind.Time or ColumnKind.DateTime when _settings.Columns.Times is TimeMode.Connect =>
            column.Digits <= (_settings.Key is RawSpec ? 0 : 3),
        _ => true,
    };

    /// <summary>Splits <c>Struct{a=1,b=x}</c>, which has no escapes and omits nulls, at the names of the feed's key.
    /// </summary>
    private JsonObject StructFields(string text)
    {
        const string Start = "Struct{";
        JsonObject fields = [];
        if (!text.StartsWith(Start, StringComparison.Ordinal) || text is not [.., '}'])
        {
            return fields;
        }

        string rest = $",{text[Start.Length..^1]}";
        IEnumerable<string> added =
            _settings.Transforms.OfType<LogicalRouterSpec>().Select(router => router.KeyField).OfType<string>();
        IEnumerable<string> names = sent.Key.Select(at => FieldName(sent.Columns[at])).Concat(added);
        foreach (string name in names.Reverse())
        {
            int at = rest.LastIndexOf($",{name}=", StringComparison.Ordinal);
            (fields[name], rest) = at < 0 ? (null, rest) : (rest[(at + name.Length + 2)..], rest[..at]);
        }

        return fields;
    }
}
