using System.Buffers.Binary;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>The settings of Confluent's AvroConverter.</summary>
internal sealed class AvroSpec : ConverterSpec
{
    /// <summary>Those of the registry's client, under their names in .NET.</summary>
    public required ImmutableDictionary<string, string> Registry { get; init; }

    /// <summary>Whether a schema that the registry lacks is added.</summary>
    public required bool Registers { get; init; }

    public required SubjectStrategy Subjects { get; init; }

    public override Converter Create(OutputBuffer buffer) => new AvroConverter(buffer);
}

internal enum SubjectStrategy
{
    TopicName,
    RecordName,
    TopicRecordName,
}

/// <summary>Writes Avro behind Confluent's prefix. The sink fills in the id, once the registry has given one.</summary>
internal sealed class AvroConverter(OutputBuffer buffer) : Converter
{
    private readonly TableCache<ConnectSchema, AvroSchema> _schemas = new(schema => new AvroSchema(schema));

    public static void SetId(ArraySegment<byte> message, int id) =>
        BinaryPrimitives.WriteInt32BigEndian(message.AsSpan(1), id);

    public override Converted Convert(Datum datum, Change change)
    {
        if (datum.Schema is null || datum.Value.IsNull)
        {
            return default;
        }

        AvroSchema schema = _schemas[datum.Schema];
        return schema.InvalidName is { } name
            ? throw new FeedException(
                "AO-CAP-8205",
                $"Avro does not allow the name {name}, of {change.Table}. Set field.name.adjustment.mode: avro and "
                + "schema.name.adjustment.mode: avro. They do not apply to the fields of an expanded payload.")
            : new(buffer.ToSegment(datum, static (avro, it) =>
            {
                avro.Write([0, 0, 0, 0, 0]);
                Write(avro, it.Schema!, it.Value);
            }), schema);
    }

    private static void WriteLong(OutputBuffer avro, long number)
    {
        Span<byte> bytes = stackalloc byte[10];
        int length = 0;
        ulong rest = (ulong)((number << 1) ^ (number >> 63));
        for (; rest >= 0x80; rest >>= 7)
        {
            bytes[length++] = (byte)(rest | 0x80);
        }

        bytes[length++] = (byte)rest;
        avro.Write(bytes[..length]);
    }

    private static void Write(OutputBuffer avro, ConnectSchema schema, in Cell value)
    {
        if (schema.IsOptional)
        {
            // The branch of a default comes first in its union.
            WriteLong(avro, value.IsNull == schema.Default.IsNull ? 0 : 1);
        }
        else if (value.IsNull)
        {
            throw new FormatException("A field that is not optional is NULL.");
        }

        if (value.IsNull)
        {
            return;
        }

        Span<byte> bytes = stackalloc byte[sizeof(double)];
        switch (schema.Type)
        {
            case ConnectType.Boolean:
                avro.Write([value.Number is 0 ? (byte)0 : (byte)1]);
                break;
            case ConnectType.Float:
                BinaryPrimitives.WriteSingleLittleEndian(bytes, (float)value.Double);
                avro.Write(bytes[..sizeof(float)]);
                break;
            case ConnectType.Double:
                BinaryPrimitives.WriteDoubleLittleEndian(bytes, value.Double);
                avro.Write(bytes);
                break;
            case ConnectType.String or ConnectType.Bytes:
                WriteLong(avro, value.Length);
                avro.Write(value.Span);
                break;
            case ConnectType.Struct or ConnectType.Array:
                WriteList(avro, schema, value.Items);
                break;
            default:
                WriteLong(avro, value.Number);
                break;
        }
    }

    /// <summary>An array is one block with its length, and an empty one that ends it.</summary>
    private static void WriteList(OutputBuffer avro, ConnectSchema schema, Cell[] items)
    {
        bool isArray = schema.Type is ConnectType.Array;
        if (isArray && items is not [])
        {
            WriteLong(avro, items.Length);
        }

        for (int at = 0; at < items.Length; at++)
        {
            Write(avro, isArray ? schema.Items! : schema.Fields[at].Schema, items[at]);
        }

        if (isArray)
        {
            WriteLong(avro, 0);
        }
    }
}
