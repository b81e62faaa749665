using System.Runtime.CompilerServices;
using System.Text;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>Writes the values of one schema as JSON. For one thread at a time.</summary>
/// <remarks>Field names are encoded once. Adjacent fields that <see cref="ConnectField.Repeats"/> marks are encoded
/// again only when one of their values differs from the last message's, so the mark affects speed, never bytes.
/// </remarks>
internal sealed class JsonValueWriter
{
    private readonly ConnectSchema _schema;
    private readonly OutputBuffer _scratch;
    private readonly bool _isNumericDecimal;
    private readonly JsonValueWriter? _items;
    private readonly Field[] _fields;

    /// <param name="schema">The schema of all values.</param>
    /// <param name="spec">The converter's settings.</param>
    /// <param name="scratch">Encodes repeating fields. It must not be the buffer that is written to.</param>
    public JsonValueWriter(ConnectSchema schema, JsonSpec spec, OutputBuffer scratch)
    {
        (_schema, _scratch) = (schema, scratch);
        _isNumericDecimal = spec.HasNumericDecimals && schema.Name is ConnectSchema.DecimalName;
        _items = schema.Items is null ? null : new(schema.Items, spec, scratch);
        _fields = [.. schema.Fields.Select((field, at) => new Field(
            at is 0 ? field.JsonName : [(byte)',', .. field.JsonName], new(field.Schema, spec, scratch), GroupAt(at)))];
    }

    /// <summary>Only the most common kinds are here, so that it is small enough to be inlined.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Write(OutputBuffer json, in Cell value)
    {
        switch (value.Kind)
        {
            case CellKind.Null:
                json.Write("null"u8);
                break;
            case CellKind.Integer when _schema.Type is not ConnectType.Boolean:
                json.WriteNumber(value.Number);
                break;
            case CellKind.Text:
                json.WriteString(value.Span);
                break;
            case CellKind.List when _items is null:
                WriteStruct(json, value.Items);
                break;
            default:
                WriteOther(json, value);
                break;
        }
    }

    private void WriteOther(OutputBuffer json, in Cell value)
    {
        switch (value.Kind)
        {
            case CellKind.Integer or CellKind.Unsigned when _schema.Type is ConnectType.Boolean:
                json.Write(value.Number is 0 ? "false"u8 : "true"u8);
                break;
            case CellKind.Unsigned:
                json.WriteFormatted((ulong)value.Number);
                break;
            case CellKind.Float or CellKind.Double when !double.IsFinite(value.Double):
                json.WriteString(JavaText.Real(value));
                break;
            case CellKind.Float or CellKind.Double:
                json.Write(Encoding.ASCII.GetBytes(JavaText.Real(value)));
                break;
            case CellKind.Bytes when _isNumericDecimal:
                json.Write(Encoding.ASCII.GetBytes(JavaText.Decimal(new(_schema, value))));
                break;
            case CellKind.Bytes:
                json.WriteBase64(value.Span);
                break;
            case CellKind.List:
                WriteArray(json, value.Items);
                break;
            default:
                json.WriteString(value.Span);
                break;
        }
    }

    /// <returns>Null unless a group of repeating fields begins here.</returns>
    private Group? GroupAt(int at)
    {
        ImmutableArray<ConnectField> fields = _schema.Fields;
        bool begins = fields[at].Repeats && (at is 0 || !fields[at - 1].Repeats);
        return begins ? new Group(at, fields.Skip(at).TakeWhile(field => field.Repeats).Count()) : null;
    }

    private void WriteArray(OutputBuffer json, Cell[] items)
    {
        json.Write('[');
        for (int at = 0; at < items.Length; at++)
        {
            json.Write(at is 0 ? ""u8 : ","u8);
            _items!.Write(json, items[at]);
        }

        json.Write(']');
    }

    private void WriteStruct(OutputBuffer json, Cell[] values)
    {
        json.Write('{');
        for (int at = 0; at < values.Length;)
        {
            ref readonly Field field = ref _fields[at];
            if (field.Group is { } group)
            {
                json.Write(group.Encode(this, values.AsSpan(at, group.Count)));
                at += group.Count;
            }
            else
            {
                field.Write(json, values[at++]);
            }
        }

        json.Write('}');
    }

    private readonly record struct Field(byte[] Name, JsonValueWriter Value, Group? Group)
    {
        public void Write(OutputBuffer json, in Cell value)
        {
            json.Write(Name);
            Value.Write(json, value);
        }
    }

    private sealed class Group(int first, int count)
    {
        private readonly Cell[] _last = new Cell[count];
        private byte[]? _json;

        public int Count => _last.Length;

        public byte[] Encode(JsonValueWriter owner, ReadOnlySpan<Cell> values)
        {
            ReadOnlySpan<Cell> last = _last.AsSpan(0, values.Length);
            int same = 0;
            while (same < values.Length && last[same].IsSame(values[same]))
            {
                same++;
            }

            return same == values.Length && _json is not null ? _json : EncodeAgain(owner, values);
        }

        private byte[] EncodeAgain(JsonValueWriter owner, ReadOnlySpan<Cell> values)
        {
            values.CopyTo(_last);
            return _json = owner._scratch.ToArray(
                (Group: this, Fields: owner._fields), static (json, it) => it.Group.Write(json, it.Fields));
        }

        private void Write(OutputBuffer json, Field[] fields)
        {
            for (int at = 0; at < _last.Length; at++)
            {
                fields[first + at].Write(json, _last[at]);
            }
        }
    }
}
