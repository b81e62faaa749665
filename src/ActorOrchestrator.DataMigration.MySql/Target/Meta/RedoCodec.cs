using System.IO.Compression;
using System.Text;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Target.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.DataMigration.MySql.Target.Meta;

/// <summary>The changes of one lane as bytes; a part of format 1 of the meta tables.</summary>
/// <remarks>Brotli over: safe mode, the position of the batch, the kinds, then groups of the number of a kind and the
/// values of its rows. Counts and lengths have 7 bits a byte; texts are UTF-8. A byte of flags for each kind follows at
/// the end, where version 0.2.0 neither writes nor reads it.</remarks>
internal static class RedoCodec
{
    private const int Cascades = 1;
    private const int GivesWay = 2;
    private const int BufferBytes = 30_000;

    /// <returns>The new content of the stream.</returns>
    public static ReadOnlyMemory<byte> Encode(List<RowGroup> groups, LogPosition position, MemoryStream bytes)
    {
        bytes.SetLength(0);
        using (var packed = new BrotliStream(bytes, new BrotliCompressionOptions { Quality = 0 }, leaveOpen: true))
        {
            RowShape[] shapes = [.. groups.Select(group => group.Shape).Distinct()];
            var numbers = shapes.Index().ToDictionary(each => each.Item, each => each.Index);
            Payload record = new Payload().Write(Convert.ToByte(shapes[0].IsSafe));
            Write(record, position.ToString());
            WriteCount(record, shapes.Length);
            Array.ForEach(shapes, shape => Write(record, shape));
            WriteCount(record, groups.Count);
            foreach (RowGroup group in groups)
            {
                WriteCount(WriteCount(record, numbers[group.Shape]), group.Rows.Count);
                (int[] old, int[] next) = (KeptOldValues(group.Shape), KeptNewValues(group.Shape));
                foreach (BatchRow row in group.Rows)
                {
                    Write(record, row.Old, old);
                    Write(record, row.New, next);
                    if (record.Length > BufferBytes)
                    {
                        packed.Write(record.Head);
                        record.Clear();
                    }
                }
            }

            foreach (RowKind kind in shapes.Select(shape => shape.Kind))
            {
                record.Write((byte)((kind.Cascades ? Cascades : 0) | (kind.GivesWay ? GivesWay : 0)));
            }

            packed.Write(record.Head);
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

    /// <summary>Of an old row only its key is needed.</summary>
    private static int[] KeptOldValues(RowShape shape) => shape.Key is null
        ? [.. Enumerable.Range(0, shape.Kind.KeyNames.Length)]
        : [.. shape.Compared.Select(slot => slot.Old)];

    /// <summary>An update without any would be read as a delete.</summary>
    private static int[] KeptNewValues(RowShape shape) => shape.IsSafe || shape.Assigned.IsEmpty
        ? [.. Enumerable.Range(0, shape.Kind.Names.Length)]
        : [.. shape.Assigned.Select(slot => slot.New)];

    private static void Write(Payload record, RowShape shape)
    {
        RowKind kind = shape.Kind;
        (TableName to, TableName from) = (kind.Target, kind.Origin.Table);
        string definition = kind.Definition?.ToSql("t") ?? "";
        Write(record, [to.Schema, to.Table, kind.Origin.Source, from.Schema, from.Table, definition]);
        Write(record, [.. KeptOldValues(shape).Select(at => kind.KeyNames[at])]);
        Write(record, [.. KeptNewValues(shape).Select(at => kind.Names[at])]);
        record.Write(Convert.ToByte(kind.MustExist));
    }

    private static void Write(Payload record, RowImage image, int[] kept)
    {
        WriteCount(record, kept.Length);
        foreach (int at in kept)
        {
            Write(record, image[at]);
        }
    }

    private static void Write(Payload record, in Cell cell)
    {
        if (cell.Kind is CellKind.Integer)
        {
            int start = (int)record.Length;
            record.Write(0).WriteNumber(cell.Number);
            record.Head[start] = (byte)(record.Length - start - 1);
        }
        else if (cell.Kind is CellKind.Digits)
        {
            WriteCount(record, cell.Length).Write(cell.Span);
        }
        else if (CellJson.IsPlainString(cell))
        {
            WriteCount(record, cell.Length + 2).Write('"').Write(cell.Span).Write('"');
        }
        else
        {
            Write(record, CellJson.Of(cell));
        }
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

    private static void Write(Payload record, ImmutableArray<string> texts)
    {
        WriteCount(record, texts.Length);
        foreach (string text in texts)
        {
            Write(record, text);
        }
    }

    private static void Write(Payload record, string text) =>
        WriteCount(record, Encoding.UTF8.GetByteCount(text)).Write(text);

    private static Payload WriteCount(Payload record, int count)
    {
        for (; count >= 0x80; count >>= 7)
        {
            record.Write((byte)(count | 0x80));
        }

        return record.Write((byte)count);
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
