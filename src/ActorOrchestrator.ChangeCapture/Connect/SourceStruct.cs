using System.Buffers.Text;
using System.Globalization;
using System.Text.Unicode;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Connect;

/// <summary>Makes the <c>source</c> of messages in buffers that it reuses. For one thread at a time.</summary>
internal sealed class SourceStruct(Cell prefix)
{
    private static readonly Cell Version = Cell.Of(DebeziumJson.Version);
    private static readonly int ConnectorAt = IndexOf("connector");
    private static readonly int SnapshotAt = IndexOf("snapshot");
    private static readonly int SchemaAt = IndexOf("db");
    private static readonly int SequenceAt = IndexOf("sequence");
    private static readonly int TableAt = IndexOf("table");
    private static readonly int OffsetAt = IndexOf("pos");
    private static readonly int RowAt = IndexOf("row");
    private static readonly int ThreadAt = IndexOf("thread");

    private readonly Cell[] _fields = new Cell[Envelopes.SourceFields.Length];

    // ["ts","number"], of which only the number changes within a transaction.
    private readonly byte[] _sequence = new byte[64];
    private int _numberAt;
    private ChangeOrigin? _origin;
    private Cell? _transaction;

    /// <returns>The values of <see cref="Envelopes.SourceFields"/>, valid until the next call.</returns>
    public Cell Of(Change change, in Cell connector, in Cell snapshot, in Cell schema, in Cell table)
    {
        ChangeOrigin origin = Enter(change.Origin);
        RowDetail? row = change.Kind is ChangeKind.Snapshot ? null : change.Detail as RowDetail;
        _fields[ConnectorAt] = connector;
        _fields[SnapshotAt] = snapshot;
        _fields[SchemaAt] = schema;
        _fields[SequenceAt] = SequenceOf(change.Number);
        _fields[TableAt] = table;
        _fields[OffsetAt] = Cell.Of(row?.Offset ?? origin.Offset);
        _fields[RowAt] = Cell.Of(row?.Row ?? 0);
        _fields[ThreadAt] = Cell.Of(row?.Thread);
        return Cell.List(_fields);
    }

    /// <summary>The id of a change's transaction.</summary>
    public Cell TransactionOf(Change change)
    {
        ChangeOrigin origin = Enter(change.Origin);
        return _transaction ??= Cell.Of(
            origin.Gtid ?? string.Create(CultureInfo.InvariantCulture, $"file={origin.File},pos={origin.BeginOffset}"));
    }

    private static int IndexOf(string field) =>
        Envelopes.SourceFields.Index().First(one => one.Item.Name.Equals(field, StringComparison.Ordinal)).Index;

    private ChangeOrigin Enter(ChangeOrigin origin) => ReferenceEquals(origin, _origin) ? origin : Begin(origin);

    /// <summary>Sets the fields that all changes of a transaction share.</summary>
    private ChangeOrigin Begin(ChangeOrigin origin)
    {
        long milliseconds = origin.Time.ToUnixTimeMilliseconds();
        ReadOnlySpan<Cell> fields =
        [
            Version, default, prefix, Cell.Of(milliseconds), default, default, default, Cell.Of(milliseconds * 1_000),
            Cell.Of(milliseconds * 1_000_000), default, Cell.Of(origin.ServerId), Cell.Of(origin.Gtid),
            Cell.Of(origin.File),
        ];
        fields.CopyTo(_fields);
        Utf8.TryWrite(_sequence, CultureInfo.InvariantCulture, $"[\"{origin.Ts}\",\"", out _numberAt);
        (_origin, _transaction) = (origin, null);
        return origin;
    }

    private Cell SequenceOf(long number)
    {
        ReadOnlySpan<byte> end = "\"]"u8;
        Utf8Formatter.TryFormat(number, _sequence.AsSpan(_numberAt), out int digits);
        end.CopyTo(_sequence.AsSpan(_numberAt + digits));
        return Cell.Of(CellKind.Text, _sequence.AsMemory(0, _numberAt + digits + end.Length));
    }
}
