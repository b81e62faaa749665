using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>Reads what <see cref="PackWriter"/> has written.</summary>
internal sealed class PackReader(byte[] from) : BinaryReader(new MemoryStream(from))
{
    private readonly List<RowKind> _kinds = [];
    private readonly List<RowOrigin> _origins = [];
    private LogPosition _last = LogPosition.Start;

    public ImmutableArray<string> ReadTexts()
    {
        int length = Read7BitEncodedInt();
        ImmutableArray<string>.Builder texts = ImmutableArray.CreateBuilder<string>(length);
        for (int i = 0; i < length; i++)
        {
            texts.Add(ReadString());
        }

        return texts.MoveToImmutable();
    }

    public TableName ReadTable() => new(ReadString(), ReadString());

    public LogPosition ReadPosition()
    {
        long packed = Read7BitEncodedInt64();
        if ((packed & 1) is 0)
        {
            string file = ReadString();
            _last = file is [PackWriter.Counted, .. var text] ? LogPosition.Parse(text) : new LogPosition(file, 0);
        }

        return _last.Transaction > 0 ? _last with { Step = packed >> 1 } : _last with { Offset = packed >> 1 };
    }

    public RowOrigin ReadOrigin() => ReadShared(_origins, () => new RowOrigin(ReadString(), ReadTable()));

    public RowKind ReadKind() =>
        ReadShared(_kinds, () => new RowKind(ReadTable(), ReadOrigin(), ReadTexts(), ReadTexts()));

    private T ReadShared<T>(List<T> known, Func<T> read)
    {
        int index = Read7BitEncodedInt();
        if (index == known.Count)
        {
            known.Add(read());
        }

        return known[index];
    }
}
