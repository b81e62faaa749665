namespace ActorOrchestrator.MySql.Tables;

/// <summary>The SQL for a range of a table's rows, in the order of its key. Pure.</summary>
/// <remarks>Each caller stores positions in a format of its own, and passes them as one literal for each column.
/// </remarks>
/// <param name="Key">The order.</param>
/// <param name="After">The position before the first row; empty for the start of the table.</param>
internal sealed record KeyScan(TableKey Key, ImmutableArray<string> After)
{
    /// <summary>The position of the last row; empty for the end of the table.</summary>
    public ImmutableArray<string> Until { get; init; } = [];

    /// <summary>Whether the row at <see cref="Until"/> itself is left out.</summary>
    public bool ExcludesEnd { get; init; }

    /// <summary>The condition for the rows after <see cref="After"/>; null if that is empty.</summary>
    public string? StartCondition => After.IsEmpty ? null : string.Join(" OR ", Beyond(After, isLater: true));

    /// <summary>An ORDER BY clause after a blank. It leaves out leading columns that can have only one more value:
    /// MySQL would sort for such an ENUM.</summary>
    public string OrderBy
    {
        get
        {
            IEnumerable<ScanColumn> columns = Key.Columns.SkipWhile(
                (column, at) => at < After.Length - 1 && column.NumbersBeyond(After[at], isLater: true) is []);
            return $" ORDER BY {string.Join(", ", columns.Select(one => one.Sql + (one.IsDescending ? " DESC" : "")))}";
        }
    }

    /// <summary>A WHERE clause after a blank, or nothing.</summary>
    /// <param name="others">More conditions; nulls are ignored.</param>
    public string Where(params string?[] others)
    {
        string[] conditions = [.. new[] { StartCondition, EndCondition() }.Concat(others).OfType<string>()];
        return conditions is [] ? "" : $" WHERE ({string.Join(") AND (", conditions)})";
    }

    /// <summary>The same scan, but only up to the next value of a leading ENUM or SET. For a list that has most rows,
    /// MySQL scans the index from its start.</summary>
    /// <returns>Null if that would leave nothing out.</returns>
    public KeyScan? Narrowed()
    {
        if (After.Length < 2 || Key.Columns[0].NumbersBeyond(After[0], isLater: true) is not [var least, .., var most])
        {
            return null;
        }

        return this with { Key = Key.WithNumbers(0, [Key.Columns[0].IsDescending ? most : least]) };
    }

    private static string All(IEnumerable<string> conditions) => $"({string.Join(" AND ", conditions)})";

    private string? EndCondition()
    {
        if (Until.IsEmpty)
        {
            return null;
        }

        IEnumerable<string> before = Beyond(Until, isLater: false);
        return string.Join(" OR ", ExcludesEnd ? before : before.Append(All(Same(Until, Until.Length))));
    }

    /// <summary>Servers read a range of the index for these alternatives, but not for (a, b) > (1, 2).</summary>
    private IEnumerable<string> Beyond(ImmutableArray<string> position, bool isLater) =>
        Key.Columns.Select((column, at) => All(Same(position, at).Append(column.Beyond(position[at], isLater))));

    private IEnumerable<string> Same(ImmutableArray<string> position, int columns) =>
        Key.Columns.Take(columns).Select((column, at) => column.EqualTo(position[at]));
}
