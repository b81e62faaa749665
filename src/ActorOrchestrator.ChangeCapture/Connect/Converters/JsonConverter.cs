using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Connect;

internal sealed class JsonSpec : ConverterSpec
{
    public bool HasSchemas { get; init; } = true;

    /// <summary>Whether a decimal is a number, and not its bytes.</summary>
    public bool HasNumericDecimals { get; init; }

    public override Converter Create(OutputBuffer buffer) => new JsonConverter(this, buffer);
}

/// <summary>Writes what Kafka Connect's JsonConverter does, in the same order. A schema is encoded once.</summary>
internal sealed class JsonConverter : Converter
{
    private readonly JsonSpec _spec;
    private readonly OutputBuffer _buffer;
    private readonly OutputBuffer _scratch = new(OutputBuffer.LeastCapacity);
    private readonly TableCache<ConnectSchema, Compiled> _schemas;

    public JsonConverter(JsonSpec spec, OutputBuffer buffer)
    {
        (_spec, _buffer) = (spec, buffer);
        _schemas = new(Compile);
    }

    public override Converted Convert(Datum datum, Change change)
    {
        if (WriterOf(datum) is not { } writer)
        {
            return default;
        }

        ArraySegment<byte> tail =
            _buffer.ToSegment((writer, datum.Value), static (json, it) => it.writer.WriteTail(json, it.Value));
        return new(tail, null, writer.Head);
    }

    /// <summary>Writes the bytes of <see cref="Convert"/>, or <c>null</c> for none, into another buffer.</summary>
    public void Write(OutputBuffer json, Datum datum)
    {
        Compiled? writer = WriterOf(datum);
        json.Write(writer?.Head ?? "null"u8);
        writer?.WriteTail(json, datum.Value);
    }

    private static void WriteParameters(OutputBuffer json, ConnectSchema schema)
    {
        foreach ((int at, (string name, string value)) in schema.Parameters.Index())
        {
            json.Write(at is 0 ? '{' : ',');
            json.WriteString(name);
            json.Write(':');
            json.WriteString(value);
        }

        json.Write('}');
    }

    private static void WriteText(OutputBuffer json, ReadOnlySpan<byte> name, string? text)
    {
        if (text is not null)
        {
            json.Write(name);
            json.WriteString(text);
        }
    }

    private Compiled? WriterOf(Datum datum)
    {
        if (datum.Schema is null || (datum.Value.IsNull && !_spec.HasSchemas))
        {
            return null;
        }

        return datum.Schema.IsTransient ? Compile(datum.Schema) : _schemas[datum.Schema];
    }

    private Compiled Compile(ConnectSchema schema) =>
        new(_spec.HasSchemas ? _buffer.ToArray(schema, WriteHead) : [], new(schema, _spec, _scratch));

    private void WriteHead(OutputBuffer json, ConnectSchema schema)
    {
        json.Write("{\"schema\":"u8);
        WriteSchema(json, schema, field: null);
        json.Write(",\"payload\":"u8);
    }

    private void WriteSchema(OutputBuffer json, ConnectSchema schema, string? field)
    {
        WriteText(json, "{\"type\":"u8, $"{schema.Type}".ToLowerInvariant());
        if (schema.Type is ConnectType.Struct)
        {
            json.Write(",\"fields\":["u8);
            foreach ((int at, ConnectField one) in schema.Fields.Index())
            {
                json.Write(at is 0 ? ""u8 : ","u8);
                WriteSchema(json, one.Schema, one.Name);
            }

            json.Write(']');
        }
        else if (schema.Items is { } items)
        {
            json.Write(schema.Type is ConnectType.Array
                ? ",\"items\":"u8
                : ",\"keys\":{\"type\":\"string\",\"optional\":false},\"values\":"u8);
            WriteSchema(json, items, field: null);
        }

        json.Write(schema.IsOptional ? ",\"optional\":true"u8 : ",\"optional\":false"u8);
        WriteText(json, ",\"name\":"u8, schema.Name);
        if (schema.Version is { } version)
        {
            json.Write(",\"version\":"u8);
            json.WriteNumber(version);
        }

        WriteText(json, ",\"doc\":"u8, schema.Doc);
        if (!schema.Parameters.IsEmpty)
        {
            json.Write(",\"parameters\":"u8);
            WriteParameters(json, schema);
        }

        if (!schema.Default.IsNull)
        {
            json.Write(",\"default\":"u8);
            new JsonValueWriter(schema, _spec, _scratch).Write(json, schema.Default);
        }

        WriteText(json, ",\"field\":"u8, field);
        json.Write('}');
    }

    private sealed record Compiled(byte[] Head, JsonValueWriter Payload)
    {
        public void WriteTail(OutputBuffer json, in Cell value)
        {
            Payload.Write(json, value);
            if (Head is not [])
            {
                json.Write('}');
            }
        }
    }
}
