using System.Text;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Downstream.Files;

/// <summary>Writes rows as bytes. What many of them share is written once and counted from then on.</summary>
internal sealed class PackWriter(Stream to) : BinaryWriter(to, Encoding.UTF8, leaveOpen: true)
{
    /// <summary>Begins a file name that is the text of a counted position; the offset is then its step.</summary>
    public const char Counted = '\0';

    private readonly Dictionary<RowKind, int> _kinds = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<RowOrigin, int> _origins = [];
    private LogPosition _last = LogPosition.Start;

    public void Write(ImmutableArray<string> texts)
    {
        Write7BitEncodedInt(texts.Length);
        foreach (string text in texts)
        {
            Write(text);
        }
    }

    public void Write(TableName name)
    {
        Write(name.Schema);
        Write(name.Table);
    }

    /// <summary>The file, or the transaction, is written only when it is another one than before.</summary>
    public void Write(LogPosition position)
    {
        bool isCounted = position.Transaction > 0;
        bool isSame = Shared(position) == Shared(_last);
        _last = position;
        Write7BitEncodedInt64(((isCounted ? position.Step : position.Offset) << 1) | (isSame ? 1L : 0L));
        if (!isSame)
        {
            Write(isCounted ? $"{Counted}{position}" : position.File);
        }
    }

    public void Write(RowOrigin origin)
    {
        if (IsNew(_origins, origin))
        {
            Write(origin.Source);
            Write(origin.Table);
        }
    }

    public void Write(RowKind kind)
    {
        if (IsNew(_kinds, kind))
        {
            Write(kind.Target);
            Write(kind.Origin);
            Write(kind.KeyNames);
            Write(kind.Names);
        }
    }

    private static (string, long, long, string, string) Shared(LogPosition at) =>
        (at.File, at.Transaction > 0 ? at.Offset : 0, at.Transaction, at.Gtid, at.Note);

    private bool IsNew<T>(Dictionary<T, int> known, T value)
        where T : notnull
    {
        bool isKnown = known.TryGetValue(value, out int index);
        if (!isKnown)
        {
            known[value] = index = known.Count;
        }

        Write7BitEncodedInt(index);
        return !isKnown;
    }
}
