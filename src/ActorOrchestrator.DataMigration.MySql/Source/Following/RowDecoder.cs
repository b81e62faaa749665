using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Rows;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Decodes logged rows of one table with the definition that the subtask tracks.</summary>
internal sealed class RowDecoder
{
    private readonly SourceScope _scope;
    private readonly ColumnCodec[] _columns;
    private readonly char[] _present;
    private readonly Dictionary<string, ImmutableArray<string>> _shapes = new(StringComparer.Ordinal);

    public RowDecoder(SourceScope scope, TableDefinition definition, TableMap map)
    {
        (_scope, Table, Definition, Map) = (scope, new TableName(map.Schema, map.Name), definition, map);
        _columns = [.. definition.Schema.Columns.Select(column => new ColumnCodec(scope, Table, column))];
        _present = new char[_columns.Length];
        scope.RequireInexact(Table, ColumnWarnings.OfZones(Table, definition.Schema));
        Hints =
        [
            .. _columns.Select(column => column.Hint),
            .. Enumerable.Repeat(new ColumnHint(false, CharacterSet.Binary), map.Columns.Length - _columns.Length),
        ];
    }

    public TableName Table { get; }

    public TableDefinition Definition { get; }

    public TableMap Map { get; }

    /// <summary>Also for the hidden columns at the end.</summary>
    public IReadOnlyList<ColumnHint> Hints { get; }

    /// <summary>The most values that a row adds to a slab.</summary>
    public int Width => 2 * _columns.Length;

    /// <summary>Adds the images of the reader's row.</summary>
    /// <exception cref="RunnerException">AO-SRC-4614.</exception>
    public void Decode(RowReader reader, RowSlab slab, in LogPosition position)
    {
        ReadOnlySpan<BinlogValue> before = reader.Before;
        ReadOnlySpan<BinlogValue> after = reader.After;
        (int start, int at) = (slab.Count, 0);
        try
        {
            for (; at < Math.Min(_columns.Length, before.Length); at++)
            {
                if (before[at].Kind is not ValueKind.Absent)
                {
                    _columns[at].AddLogged(slab, before[at]);
                }
            }

            bool hasOldRow = slab.Count - start == _columns.Length;
            for (at = 0; at < Math.Min(_columns.Length, after.Length); at++)
            {
                if (hasOldRow && after[at].IsSameAs(before[at]))
                {
                    slab.Repeat(start + at);
                }
                else if (after[at].Kind is not ValueKind.Absent)
                {
                    _columns[at].AddLogged(slab, after[at]);
                }
            }
        }
        catch (Exception wrong) when (wrong is FormatException or BinlogException)
        {
            throw new RunnerException(
                "AO-SRC-4614",
                $"The value of {Table}.{Quoted.Write(_columns[at].Name)} at {position} cannot be migrated exactly. "
                + $"{wrong.Message} Exclude the table, or fix the cause and {_scope.StartOver}",
                cause: wrong);
        }
    }

    /// <summary>The columns of an image, which are the same for all rows of an event, at a place of a slab.</summary>
    /// <returns>Null for an image that the event does not have.</returns>
    public RowFields? FieldsOf(ReadOnlySpan<BinlogValue> image, RowSlab slab, int start)
    {
        if (image.IsEmpty)
        {
            return null;
        }

        for (int at = 0; at < _present.Length; at++)
        {
            _present[at] = image[at].Kind is ValueKind.Absent ? '-' : '+';
        }

        ImmutableArray<string> names = _present.Contains('-') ? PresentNames() : Definition.Names;
        return RowFields.Of(names, new RowImage(slab, start, names.Length));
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
