using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Rows;

/// <summary>Decodes the rows of one event, one at a time, into buffers that it reuses. Not thread-safe.</summary>
public sealed class RowReader
{
    private readonly TableMap _table;
    private readonly RowImages _images;
    private readonly IReadOnlyList<ColumnHint>? _hints;
    private readonly BinlogValue[] _before;
    private readonly BinlogValue[] _after;
    private readonly int _beforeCount;
    private readonly int _afterCount;
    private ReadOnlyMemory<byte> _rest;
    private bool _hasEmptyRow;

    internal RowReader(TableMap table, RowImages images, IReadOnlyList<ColumnHint>? hints)
    {
        if (table.HasUnknownType)
        {
            (int index, TableColumn column) = table.Columns.Index().First(one => !Enum.IsDefined(one.Item.Type));
            throw new BinlogException(
                BinlogErrorKind.Unsupported,
                $"Column {index + 1} of {table} has the unknown type {(int)column.Type}. Change its type.");
        }

        (_table, _images, _hints) = (table, images, hints);
        (_before, _beforeCount) = Prepare(images.BeforeColumns.Span, table.Columns.Length);
        (_after, _afterCount) = Prepare(images.AfterColumns.Span, table.Columns.Length);
        _rest = images.IsCompressed ? Zlib.Inflate(images.Data, images.BytesMax) : images.Data;

        // The minimal image of a row that has only defaults takes no bytes.
        _hasEmptyRow = _beforeCount + _afterCount == 0;
        if (_hasEmptyRow && !_rest.IsEmpty)
        {
            throw BinlogException.Corrupt($"rows of {table} have values but no columns");
        }
    }

    /// <summary>The row before the change, one value per column; empty for inserts. Valid until the next row.</summary>
    public ReadOnlySpan<BinlogValue> Before => _before;

    /// <summary>The row after the change, one value per column; empty for deletes. Valid until the next row.</summary>
    public ReadOnlySpan<BinlogValue> After => _after;

    /// <summary>Moves to the first or next row; false after the last.</summary>
    /// <exception cref="BinlogException">The bytes are invalid, or a <see cref="ColumnHint"/> is needed.</exception>
    public bool MoveNext()
    {
        if (_rest.IsEmpty && !_hasEmptyRow)
        {
            return false;
        }

        var reader = new ByteReader(_rest);
        ReadImage(ref reader, _before, _images.BeforeColumns.Span, _beforeCount, []);
        ReadOnlySpan<byte> partial = _images.IsPartial && (reader.Packed() & 1) != 0
            ? reader.Bitmap(_table.Columns.Count(column => column.Type == BinlogType.Json)).Span
            : [];
        ReadImage(ref reader, _after, _images.AfterColumns.Span, _afterCount, partial);
        _rest = reader.Rest();
        _hasEmptyRow = false;
        return true;
    }

    private void ReadImage(
        ref ByteReader reader, BinlogValue[] row, ReadOnlySpan<byte> present, int count, ReadOnlySpan<byte> partial)
    {
        ReadOnlySpan<byte> nulls = reader.Bitmap(count).Span;
        int logged = 0;
        int documents = 0;
        for (int index = 0; index < row.Length; index++)
        {
            TableColumn column = _table.Columns[index];

            // Every JSON column has a bit, whether it is in the image or not.
            bool isPartial = !partial.IsEmpty && column.Type == BinlogType.Json && Little.Bit(partial, documents++);
            if (Little.Bit(present, index))
            {
                row[index] = Little.Bit(nulls, logged++) ? new(ValueKind.Null)
                    : isPartial ? _before[index].ChangedBy(reader.Prefixed(column.Length))
                    : ReadValue(ref reader, column, index);
            }
        }
    }

    private BinlogValue ReadValue(ref ByteReader reader, TableColumn column, int index) => column.Type switch
    {
        BinlogType.TinyInt => Integer(ref reader, 1, index),
        BinlogType.SmallInt => Integer(ref reader, 2, index),
        BinlogType.MediumInt => Integer(ref reader, 3, index),
        BinlogType.Int => Integer(ref reader, 4, index),
        BinlogType.BigInt => Integer(ref reader, 8, index),
        BinlogType.Float => new(ValueKind.Float, reader.Little(4)),
        BinlogType.Double => new(ValueKind.Double, reader.Little(8)),
        BinlogType.Decimal => new(
            ValueKind.Decimal,
            column.Length,
            column.Scale,
            reader.Take(NumberText.DecimalBytes(column.Length, column.Scale))),
        BinlogType.Year => new(ValueKind.Year, reader.Byte() is > 0 and byte year ? 1900 + year : 0),
        BinlogType.Bit => new(ValueKind.Bit, reader.Big((column.Length + 7) / 8)),
        BinlogType.Enum => new(ValueKind.Enum, reader.Little(column.Length)),
        BinlogType.Set => new(ValueKind.Set, reader.Little(column.Length)),
        BinlogType.Char or BinlogType.VarChar or BinlogType.CompressedVarChar =>
            Text(reader.Prefixed(column.Length > 255 ? 2 : 1), column, index),
        BinlogType.Blob or BinlogType.CompressedBlob => Text(reader.Prefixed(column.Length), column, index),
        BinlogType.Geometry or BinlogType.Vector => new(ValueKind.Bytes, bytes: reader.Prefixed(column.Length)),
        BinlogType.Json => new(
            ValueKind.Json, scale: _table.ShowsWholeDoubles ? BinlogValue.WholeDoubles : 0,
            bytes: reader.Prefixed(column.Length)),
        BinlogType.OldTime or BinlogType.OldDateTime or BinlogType.OldTimestamp =>
            TimeColumns.ReadOld(ref reader, column.Type, OldDigits(index)),
        BinlogType.Date or BinlogType.Time or BinlogType.DateTime or BinlogType.Timestamp =>
            TimeColumns.Read(ref reader, column.Type, column.Scale),
        _ => throw new ArgumentOutOfRangeException(nameof(column), column.Type, null),
    };

    private BinlogValue Integer(ref ByteReader reader, int bytes, int index)
    {
        long raw = reader.Little(bytes);
        long signed = raw << (64 - (8 * bytes)) >> (64 - (8 * bytes));
        return (_table.Columns[index].IsUnsigned ?? _hints?[index].IsUnsigned) switch
        {
            true => new(ValueKind.Unsigned, raw),
            null when signed < 0 => throw Missing(index, "sign", "SET GLOBAL binlog_row_metadata = FULL"),
            _ => new(ValueKind.Signed, signed),
        };
    }

    private BinlogValue Text(ReadOnlyMemory<byte> bytes, TableColumn column, int index)
    {
        if (column.Type is BinlogType.CompressedBlob or BinlogType.CompressedVarChar && !bytes.IsEmpty)
        {
            bytes = bytes.Span[0] == 0 ? bytes[1..] : Zlib.Inflate(bytes, _images.BytesMax);
        }

        CharacterSet? set = column.CharacterSet ?? _hints?[index].CharacterSet;
        if (set == CharacterSet.Binary && column.Type == BinlogType.Char && bytes.Length < column.Length)
        {
            byte[] padded = new byte[column.Length];
            bytes.CopyTo(padded);
            bytes = padded;
        }

        return new(set is null || set == CharacterSet.Binary ? ValueKind.Bytes : ValueKind.Text, 0, 0, bytes, set);
    }

    // MariaDB's old formats have a size that depends on the digits, which the log does not give.
    private int OldDigits(int index) => _table.Flavor == ServerFlavor.MySql ? 0
        : _hints?[index].FractionDigits is >= 0 and <= 6 and int digits ? digits
        : throw Missing(index, "fraction digits", "ALTER TABLE ... FORCE");

    private BinlogException Missing(int index, string what, string repair) => new(
        BinlogErrorKind.MetadataMissing,
        $"The log lacks the {what} of column {index + 1} of {_table}. Pass a ColumnHint; for later changes, "
            + $"{repair} also helps.");

    private static (BinlogValue[] Row, int Count) Prepare(ReadOnlySpan<byte> present, int columns)
    {
        BinlogValue[] row = present.IsEmpty ? [] : new BinlogValue[columns];
        int count = 0;
        for (int index = 0; index < row.Length; index++)
        {
            count += Little.Bit(present, index) ? 1 : 0;
        }

        return (row, count);
    }
}
