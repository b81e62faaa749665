using System.IO.Compression;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The changes of one lane as bytes; a part of format 1 of the meta tables.</summary>
/// <remarks>Brotli over: safe mode, the position of the batch, the kinds, then groups of the number of a kind and the
/// values of its rows. Counts and lengths have 7 bits a byte; texts are UTF-8. A byte of flags for each kind follows at
/// the end, where version 0.2.0 neither writes nor reads it.</remarks>
internal static class RedoCodec
{
    private const int Cascades = 1;
    private const int GivesWay = 2;

    public static ReadOnlyMemory<byte> Encode(List<RowGroup> groups, LogPosition position)
    {
        var bytes = new MemoryStream();
        var packed = new BrotliStream(bytes, CompressionLevel.Fastest, leaveOpen: true);
        using (var writer = new BinaryWriter(new BufferedStream(packed, 1 << 16)))
        {
            RowShape[] shapes = [.. groups.Select(group => group.Shape).Distinct()];
            var numbers = shapes.Index().ToDictionary(each => each.Item, each => each.Index);
            writer.Write(shapes[0].IsSafe);
            writer.Write(position.ToString());
            writer.Write7BitEncodedInt(shapes.Length);
            foreach (RowShape shape in shapes)
            {
                Write(writer, shape.Kind);
            }

            writer.Write7BitEncodedInt(groups.Count);
            foreach (RowGroup group in groups)
            {
                writer.Write7BitEncodedInt(numbers[group.Shape]);
                writer.Write7BitEncodedInt(group.Rows.Count);
                foreach (RowChange row in group.Rows)
                {
                    Write(writer, row.Key);
                    Write(writer, row.Values);
                }
            }

            foreach (RowKind kind in shapes.Select(shape => shape.Kind))
            {
                writer.Write((byte)((kind.Cascades ? Cascades : 0) | (kind.GivesWay ? GivesWay : 0)));
            }
        }

        return bytes.GetBuffer().AsMemory(0, (int)bytes.Length);
    }

    /// <exception cref="RunnerException">AO-TGT-4708: the bytes are damaged.</exception>
    public static (bool IsSafe, ImmutableArray<RowChange> Rows) Decode(Stream bytes)
    {
        try
        {
            using var reader =
                new BinaryReader(new BufferedStream(new BrotliStream(bytes, CompressionMode.Decompress)));
            bool isSafe = reader.ReadBoolean();
            var position = LogPosition.Parse(reader.ReadString());
            ImmutableArray<RowKind> kinds = Many(reader, () => Kind(reader));
            ImmutableArray<ImmutableArray<RowChange>> groups = Many(reader, () =>
            {
                RowKind kind = kinds.ElementAtOrDefault(reader.Read7BitEncodedInt()) ?? throw new FormatException();
                return Many(reader, () => new RowChange(kind, Texts(reader), Texts(reader), position, 0));
            });
            var flagged = new Dictionary<RowKind, RowKind>(ReferenceEqualityComparer.Instance);
            foreach (RowKind kind in kinds)
            {
                // Around a cascade all changes keep the order in which they were planned.
                int flags = Math.Max(0, reader.BaseStream.ReadByte());
                flagged[kind] = kind with
                {
                    Cascades = (flags & Cascades) is not 0,
                    GivesWay = (flags & GivesWay) is not 0,
                    KeyGroup = "",
                };
            }

            return (isSafe, [.. groups.SelectMany(rows => rows).Select(row => row with { Kind = flagged[row.Kind] })]);
        }
        catch (Exception damage) when (damage is IOException or FormatException or InvalidOperationException
            or InvalidDataException)
        {
            throw new RunnerException(
                "AO-TGT-4708",
                "A record in ao_redo of the meta schema is damaged, so the last batch cannot be completed. Empty the "
                + "task's tables on the target, and start it again with --remove-meta.",
                cause: damage);
        }
    }

    private static void Write(BinaryWriter writer, RowKind kind)
    {
        (TableName to, TableName from) = (kind.Target, kind.Origin.Table);
        string definition = kind.Definition?.ToSql("t") ?? "";
        Write(writer, [to.Schema, to.Table, kind.Origin.Source, from.Schema, from.Table, definition]);
        Write(writer, kind.KeyNames);
        Write(writer, kind.Names);
        writer.Write(kind.MustExist);
    }

    private static RowKind Kind(BinaryReader reader)
    {
        ImmutableArray<string> head = Texts(reader) is { Length: 6 } texts ? texts : throw new FormatException();
        var origin = new RowOrigin(head[2], new TableName(head[3], head[4]));
        return new RowKind(new TableName(head[0], head[1]), origin, Texts(reader), Texts(reader))
        {
            MustExist = reader.ReadBoolean(),
            Definition = head[5] is "" ? null : TableDefinition.Parse(head[5]),
        };
    }

    private static void Write(BinaryWriter writer, ImmutableArray<string> texts)
    {
        writer.Write7BitEncodedInt(texts.Length);
        foreach (string text in texts)
        {
            writer.Write(text);
        }
    }

    private static ImmutableArray<string> Texts(BinaryReader reader) => Many(reader, reader.ReadString);

    /// <summary>Grows with what it reads: a damaged count allocates nothing.</summary>
    private static ImmutableArray<T> Many<T>(BinaryReader reader, Func<T> read)
    {
        var all = ImmutableArray.CreateBuilder<T>();
        for (int left = reader.Read7BitEncodedInt(); left > 0; left--)
        {
            all.Add(read());
        }

        return all.DrainToImmutable();
    }
}
