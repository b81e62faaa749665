using System.Runtime.InteropServices;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Decodes logged rows of one table with the definition that the subtask tracks.</summary>
internal sealed class RowDecoder
{
    private readonly SourceScope _scope;
    private readonly TableName _table;
    private readonly ColumnCodec[] _columns;
    private readonly char[] _present;
    private readonly string[] _texts;
    private readonly Dictionary<string, ImmutableArray<string>> _shapes = new(StringComparer.Ordinal);

    public RowDecoder(SourceScope scope, TableDefinition definition, TableMap map)
    {
        (_scope, _table, Definition, Map) = (scope, new TableName(map.Schema, map.Name), definition, map);
        _columns = [.. definition.Schema.Columns.Select(column => new ColumnCodec(scope, _table, column))];
        (_present, _texts) = (new char[_columns.Length], new string[_columns.Length]);
        scope.Warn(ColumnWarnings.OfZones(_table, definition.Schema));
        Hints =
        [
            .. _columns.Select(column => column.Hint),
            .. Enumerable.Repeat(new ColumnHint(false, CharacterSet.Binary), map.Columns.Length - _columns.Length),
        ];
    }

    public TableDefinition Definition { get; }

    public TableMap Map { get; }

    /// <summary>Also for the hidden columns at the end.</summary>
    public IReadOnlyList<ColumnHint> Hints { get; }

    /// <returns>Null for an update that sets no visible column.</returns>
    public LogEvent.Row? Decode(RowReader reader, LogPosition begin, LogPosition end, long time, bool checksKeys)
    {
        RowFields? before = Fields(reader.Before, [], end);
        RowFields? after = Fields(reader.After, reader.Before, end);
        return before is not null && after is { Names.IsEmpty: true }
            ? null
            : new LogEvent.Row(begin, end, time, _table)
            {
                Key = before,
                Values = after,
                IsVerified = true,
                ChecksKeys = checksKeys,
            };
    }

    /// <summary>Values that are the same in the image decoded just before share its texts.</summary>
    private RowFields? Fields(ReadOnlySpan<BinlogValue> image, ReadOnlySpan<BinlogValue> last, in LogPosition position)
    {
        if (image.IsEmpty)
        {
            return null;
        }

        string[] values = new string[_columns.Length];
        (int at, int count) = (0, 0);
        try
        {
            for (; at < _columns.Length; at++)
            {
                _present[at] = image[at].Kind is ValueKind.Absent ? '-' : '+';
                if (_present[at] is '+')
                {
                    values[count++] = !last.IsEmpty && image[at].IsSameAs(last[at])
                        ? _texts[at]
                        : _texts[at] = _columns[at].FromLog(image[at]);
                }
            }
        }
        catch (Exception wrong) when (wrong is FormatException or BinlogException)
        {
            throw new RunnerException(
                "AO-SRC-4614",
                $"The value of {_table}.{Quoted.Write(_columns[at].Name)} at {position} cannot be moved exactly. "
                + $"{wrong.Message} Exclude the table, or fix the cause and {_scope.StartOver}",
                cause: wrong);
        }

        return count == values.Length
            ? new RowFields(Definition.Names, ImmutableCollectionsMarshal.AsImmutableArray(values))
            : new RowFields(PresentNames(), ImmutableArray.Create(values, 0, count));
    }

    /// <summary>Rows with the same columns share one list, which later caches go by.</summary>
    private ImmutableArray<string> PresentNames()
    {
        if (_shapes.GetAlternateLookup<ReadOnlySpan<char>>().TryGetValue(_present, out ImmutableArray<string> names))
        {
            return names;
        }

        if (_shapes.Count >= SourceLimits.CachedMax)
        {
            _shapes.Clear();
        }

        return _shapes[new string(_present)] = [.. Definition.Names.Where((_, at) => _present[at] is '+')];
    }
}
