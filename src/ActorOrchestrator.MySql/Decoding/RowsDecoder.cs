using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>Joins rows events with their table maps. A map that the server repeats is parsed once.</summary>
internal sealed class RowsDecoder(ServerFacts server, int bytesMax)
{
    private const int EndsStatement = 1;
    private const int NoForeignKeyChecks = 2;

    /// <summary>MySQL's USE_SQL_FOREIGN_KEY_F.</summary>
    private const int SqlForeignKeys = 16;

    private readonly Dictionary<long, (ReadOnlyMemory<byte> Bytes, TableMap Table)> _tables = [];
    private long _tableBytes;

    /// <summary>Of the file that is being read. The same bytes may be another map in a file of another release.
    /// </summary>
    public LogFormat Format
    {
        get;
        set
        {
            if (field != value)
            {
                Forget();
            }

            field = value;
        }
    } = new(server.Info.Flavor, server.Info.Version);

    public void Map(ByteReader body)
    {
        long id = body.Little(6);
        body.Take(2);
        ReadOnlyMemory<byte> bytes = body.Rest();
        if (!_tables.TryGetValue(id, out var known) || !known.Bytes.Span.SequenceEqual(bytes.Span))
        {
            _tableBytes += bytes.Length - known.Bytes.Length;
            _tables[id] = _tableBytes <= Limits.TableMapBytesMax
                ? (bytes, TableMapDecoder.Read(new(bytes), server, Format))
                : throw BinlogException.TooLarge("A statement's list of tables", _tableBytes, Limits.TableMapBytesMax);
        }
    }

    /// <summary>Null for the event without columns that only ends a statement.</summary>
    public RowsEvent? Rows(EventType type, ByteReader body)
    {
        // Each family numbers insert, update and delete in this order.
        (int kind, bool hasExtra) = type switch
        {
            >= EventType.CompressedInsertV2 => (type - EventType.CompressedInsertV2, true),
            >= EventType.CompressedInsertV1 => (type - EventType.CompressedInsertV1, false),
            EventType.PartialUpdate => ((int)RowsKind.Update, true),
            >= EventType.InsertV2 => (type - EventType.InsertV2, true),
            _ => (type - EventType.InsertV1, false),
        };
        var change = (RowsKind)kind;
        TableMap? table = _tables.GetValueOrDefault(body.Little(6)).Table;
        long flags = body.Little(2);
        body.Take(hasExtra ? body.Little(2) - 2 : 0);
        int columns = body.PackedUpTo(Limits.ColumnsMax);
        var images = new RowImages(
            body.Bitmap(change == RowsKind.Insert ? 0 : columns),
            body.Bitmap(change == RowsKind.Delete ? 0 : columns),
            body.Rest(),
            type >= EventType.CompressedInsertV1,
            type == EventType.PartialUpdate,
            bytesMax);
        if ((flags & EndsStatement) != 0 && _tableBytes > Limits.TableMapBytesKept)
        {
            Forget();
        }

        bool logsCascades = server.Info.Flavor is ServerFlavor.MySql && (flags & SqlForeignKeys) != 0;
        return columns == 0 && images.Data.IsEmpty ? null
            : table?.Columns.Length == columns
                ? new(table, change, images, (flags & NoForeignKeyChecks) == 0) { LogsCascades = logsCascades }
            : throw BinlogException.Corrupt("rows do not fit any table map");
    }

    private void Forget()
    {
        _tables.Clear();
        _tableBytes = 0;
    }
}
