using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.Workers.Copying;
using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.DataMigration.MySql.Source.Copying;

/// <summary>The last key of a table that is loaded, compared with others as the source's index does.</summary>
internal sealed class KeyBound(ImmutableArray<LoadedValue> key)
{
    private readonly Cell[] _values = [.. key.Select(part => CellJson.Parse(part.Value))];

    /// <summary>Its values as SQL; none if no row is loaded.</summary>
    public ImmutableArray<string> Literals => [.. _values.Select((value, at) => Literal(at, value))];

    /// <summary>The condition that another key is behind it, with that key's values in place of the columns.</summary>
    public string Behind(Cell[] other)
    {
        var values = new TableKey(Index: "", [.. other.Select((value, at) => new ScanColumn(Literal(at, value)))]);
        return new KeyScan(values, Literals).StartCondition!;
    }

    /// <summary>The key of a row: from its first image, or else from the second.</summary>
    /// <returns>Null if they lack a part of it.</returns>
    public Cell[]? KeyOf(RowFields first, RowFields? second)
    {
        var cells = new Cell[key.Length];
        for (int at = 0; at < cells.Length; at++)
        {
            if ((Find(first, at) ?? Find(second, at)) is not { IsNull: false } cell)
            {
                return null;
            }

            cells[at] = cell;
        }

        return cells;
    }

    /// <returns>Null if only the server can tell.</returns>
    public bool? IsBehind(Cell[] other)
    {
        for (int at = 0; at < _values.Length; at++)
        {
            if (Compare(key[at].Column, other[at], _values[at]) is not 0 and var order)
            {
                return order is null ? null : order > 0;
            }
        }

        return false;
    }

    private static int? Compare(KeyColumn column, Cell one, Cell other) => column.Sorting switch
    {
        KeySorting.Bytes or KeySorting.Time => one.Span.SequenceCompareTo(other.Span),
        KeySorting.Number when (one.Kind, other.Kind) is (CellKind.Integer, CellKind.Integer) =>
            one.Number.CompareTo(other.Number),
        KeySorting.Number => SqlNumber.TryParse($"{one}", out SqlNumber left)
            && SqlNumber.TryParse($"{other}", out SqlNumber right)
            ? SqlNumber.Compare(left, right)
            : null,
        _ => CompareTexts(column.Detail, one, other),
    };

    /// <summary>The common collations agree on ASCII texts that first differ in digits, or in letters of one case.
    /// </summary>
    private static int? CompareTexts(string collation, Cell one, Cell other)
    {
        static bool IsAscii(Cell text) => (text.Kind is CellKind.Text || text.Set.ExtendsAscii)
            && !text.Span.ContainsAnyExceptInRange((byte)' ', (byte)'~');
        int same = one.Span.CommonPrefixLength(other.Span);
        if (same == Math.Min(one.Length, other.Length) || !IsAscii(one) || !IsAscii(other)
            || !Charset.IsPlain(collation))
        {
            return one.Equals(other) ? 0 : null;
        }

        (char left, char right) = ((char)one.Span[same], (char)other.Span[same]);
        bool areAlike =
            char.IsAsciiDigit(left) || char.IsAsciiDigit(right) || char.IsLower(left) == char.IsLower(right);
        return char.IsAsciiLetterOrDigit(left) && char.IsAsciiLetterOrDigit(right) && areAlike ? left - right : null;
    }

    private Cell? Find(RowFields? fields, int part) =>
        fields?.Names.IndexOf(key[part].Column.Name, StringComparer.Ordinal) is >= 0 and int at
            ? fields.Value.Image[at]
            : null;

    /// <summary>A text names its collation, since it may be compared with another literal.</summary>
    private string Literal(int part, Cell value)
    {
        KeyColumn column = key[part].Column;
        string bytes = $"x'{Convert.ToHexString(value.Span)}'";
        return column.Sorting switch
        {
            KeySorting.Number => $"{value}",
            KeySorting.Time => Quoted.Text($"{value}"),
            KeySorting.Bytes => bytes,
            _ => $"CONVERT({(value.Kind is CellKind.Encoded ? "" : "_utf8mb4 ")}{bytes} "
                + $"USING {Quoted.Write(column.Detail.Split('_')[0])})"
                + (column.Detail.Contains('_') ? $" COLLATE {Quoted.Write(column.Detail)}" : ""),
        };
    }
}
