using System.Runtime.InteropServices;
using ActorOrchestrator.DataMigration.Workers.Sync;

namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Carries the rows of a table over a DDL: columns come, go and move, and values become those of another
/// type.</summary>
internal sealed class RowCarrier
{
    private readonly TableSchema _before;
    private readonly TableSchema _after;
    private readonly DdlChange _ddl;
    private readonly bool _isRepeated;

    /// <summary>For each column where it was; -1 for a new one.</summary>
    private readonly int[] _source;

    private readonly bool[] _isOther;
    private readonly bool[] _hasChanged;

    /// <summary>Columns that are new, or generated in another way than before.</summary>
    private readonly MissingValues? _added;

    /// <summary>Generated columns that stay. They may use what has changed.</summary>
    private readonly MissingValues? _kept;

    public RowCarrier(TableSchema before, TableSchema after, DdlStatement statement, DdlChange ddl, bool isRepeated)
    {
        (_before, _after, _ddl, _isRepeated) = (before, after, ddl, isRepeated);
        (string from, string to) = statement switch
        {
            RenameColumn rename => (rename.Column, rename.To),
            ModifyColumn modify => (modify.Column, modify.Definition.Column.Name),
            _ => ("", ""),
        };
        var places = before.Columns.Select((column, at) => (column.Name, at))
            .ToDictionary(StringComparer.Ordinal);
        _source = [.. after.Columns.Select(column =>
            places.GetValueOrDefault(column.Name.Is(to) ? from : column.Name, -1))];
        _isOther = [.. _source.Select((at, i) => at >= 0 && IsOther(before.Columns[at], after.Columns[i]))];
        _hasChanged = new bool[_source.Length];
        bool[] isAdded =
            [.. _source.Select((at, i) => at < 0 || IsGeneratedAnew(before.Columns[at], after.Columns[i]))];
        _added = Missing(at => isAdded[at]);
        _kept = Missing(at => !isAdded[at] && after.Columns[at].Generated is not null);
    }

    /// <summary>Whether all rows stay as they are.</summary>
    public bool IsIdle => _added is null && _source.Length == _before.Columns.Length
        && _source.SequenceEqual(Enumerable.Range(0, _source.Length)) && !_isOther.Contains(true);

    public static RunnerException Misfit(DdlChange ddl, string problem) => Refused(
        ddl, "AO-WRK-4235", problem, "Replace the statement with one that fits all rows");

    /// <summary>Where a column is now.</summary>
    /// <returns>-1 if it is gone, or has had other values.</returns>
    public int PlaceOf(int column) => _source.IndexOf(column) is >= 0 and var at && !_hasChanged[at] ? at : -1;

    /// <exception cref="RunnerException">AO-WRK-4235: a value does not fit the new type. AO-DDL-5203: that of a new
    /// column cannot be worked out.</exception>
    public DownstreamRow Carry(DownstreamRow row)
    {
        string[] values = new string[_source.Length];
        for (int i = 0; i < values.Length; i++)
        {
            values[i] = _source[i] < 0 ? JsonText.Null : _isOther[i] ? Convert(row, i) : row.Values[_source[i]];
        }

        _ = _kept?.Fill(values, _ddl.Time);
        if (_added?.Fill(values, _ddl.Time) is { } problem && !_isRepeated)
        {
            throw Refused(
                _ddl, "AO-DDL-5203", $"there are rows, and {problem}",
                "Replace the statement with one that has a plain default");
        }

        for (int i = 0; i < values.Length; i++)
        {
            _hasChanged[i] |= _source[i] >= 0 && !values[i].Is(row.Values[_source[i]]);
        }

        return row with { Values = ImmutableCollectionsMarshal.AsImmutableArray(values) };
    }

    private static RunnerException Refused(DdlChange ddl, string code, string problem, string workaround) => new(
        code,
        $"{ddl.Sql} at {ddl.Position} cannot be executed, and nothing has changed: {problem} {workaround}: "
        + "ao dm statement replace <task> -s <source>.")
    {
        Statement = $"{ddl.Position}",
    };

    private static bool IsOther(ColumnSchema before, ColumnSchema after) =>
        !before.Type.Equals(after.Type) || (before.IsNullable && !after.IsNullable && after.Generated is null);

    private static bool IsGeneratedAnew(ColumnSchema before, ColumnSchema after) =>
        after.Generated is { } expression && !expression.Is(before.Generated ?? "");

    private MissingValues? Missing(Func<int, bool> isMissing)
    {
        int[] missing = [.. Enumerable.Range(0, _source.Length).Where(isMissing)];
        return missing is [] ? null : new MissingValues(_after, missing);
    }

    private string Convert(DownstreamRow row, int column)
    {
        string old = row.Values[_source[column]];
        ColumnSchema after = _after.Columns[column];
        string? value = old is JsonText.Null && !after.IsNullable && after.Generated is null
            ? null
            : ValueFit.Convert(_before.Columns[_source[column]].Type, after.Type, old);
        return value ?? (_isRepeated ? old : throw Misfit(
            _ddl,
            $"the row of {row.Origin.Table} from {row.Origin.Source} at {row.Position} has "
            + $"{(old is JsonText.Null ? "NULL" : "a value that does not fit")} in {Quoted.Write(after.Name)}."));
    }
}
