namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>The queries that compare a table. Pure.</summary>
/// <remarks>In a row's text, a value that could be empty or hold a comma follows its length and a comma. Any other
/// value ends with a comma. NULL leaves only the comma, so no two rows have the same text. A row's hash is the first
/// 64 bits of a digest. Hashes are summed, so that shards add up and twin rows do not cancel.</remarks>
internal sealed class TableSql(ComparedTable table)
{
    public const int Buckets = 4_096;

    /// <summary>A row's text stays below the smallest max_allowed_packet, beyond which a server gives NULL.</summary>
    private const int InlineBytes = 1 << 20;

    private const string Comma = "x'2c'";

    private readonly bool _hasSha1 = table.Sides.All(side => side.Server.HasSha1);

    /// <summary>The number of rows, and the sum of their hashes.</summary>
    public string Sum(int side, string condition) => $"SELECT COUNT(*),SUM({Hash(side)}){From(side, condition)}";

    /// <summary>The same for each bucket, behind its number.</summary>
    public string BucketSums(int side, string condition) =>
        $"SELECT {Bucket(side)},COUNT(*),SUM({Hash(side)}){From(side, condition)} GROUP BY 1";

    /// <summary>Key, hash and number of rows, then their documents.</summary>
    public string List(int side, string condition)
    {
        string[] documents =
            [.. table.Columns.Where(one => one.Kind is ValueForm.Document).Select(one => $",{one.Binary(side)}")];

        // A table without a key may have a million twins.
        return table.Key.IsEmpty && documents is []
            ? $"SELECT {Key(side)},0,COUNT(*){From(side, condition)} GROUP BY 1"
            : $"SELECT {Key(side)},{Hash(side)},1{string.Concat(documents)}{From(side, condition)}";
    }

    /// <summary>The key, then the form of each column.</summary>
    public string Values(int side, string condition) =>
        $"SELECT {Key(side)},{string.Join(',', table.Columns.Select(one => one.Binary(side)))}{From(side, condition)}";

    /// <summary>How many rows of some keys a range has that <see cref="WithKeys"/> does not find. It is one statement,
    /// so that no write comes between the two counts.</summary>
    public string Hidden(int side, string condition, IReadOnlyCollection<string> keys) =>
        $"SELECT (SELECT COUNT(*){From(side, $"({condition}) AND {Spelled(side, keys)}")})"
        + $"-(SELECT COUNT(*){From(side, WithKeys(side, keys))})";

    /// <summary>The order's values in the last of so many rows.</summary>
    public string Bound(int side, string condition, int rows) =>
        $"SELECT {Joined(table.Order, side)}{From(side, condition)} "
        + $"ORDER BY {string.Join(',', table.Order.Select(column => column.Target.Sql))} LIMIT {rows - 1},1";

    /// <summary>The rows behind one bound, up to another one; null for no bound.</summary>
    public string Range(int side, string? after, string? until) =>
        $"{(after is null ? "TRUE" : Beyond(side, after, ">", ">"))} AND "
        + (until is null ? "TRUE" : Beyond(side, until, "<", "<="));

    /// <summary>Only the rows that the full copy would take. Not for a single key: a wrong row may be on the other
    /// side of that line.</summary>
    public string Copied(string condition) =>
        table.Shards[0].Source.Config.Settings.Where is { } copied ? $"({condition}) AND ({copied})" : condition;

    public string InBuckets(int side, IEnumerable<int> buckets) => $"{Bucket(side)} IN ({string.Join(',', buckets)})";

    /// <summary>The rows that have some values in some columns, as the server compares them.</summary>
    public static string With(int side, ImmutableArray<ComparedColumn> columns, IReadOnlyCollection<string> values)
    {
        if (columns is [{ IsOfRoute: false, HasTwoEmpties: false } only]
            && !values.Contains(ComparedColumn.NoValue, StringComparer.Ordinal))
        {
            return $"{only.Target.Sql} IN ({string.Join(',', values.Select(hex => only.Literal(side, hex)))})";
        }

        return string.Join(" OR ", values.Select(value => string.Join(
            " AND ", columns.Zip(value.Split(','), (column, hex) => column.Compare(side, "=", hex)))));
    }

    /// <summary>The rows that have exactly these keys, whatever a collation takes for the same.</summary>
    public string WithKeys(int side, IReadOnlyCollection<string> keys) =>
        (table.Key.IsEmpty ? "" : $"({With(side, table.Key, keys)}) AND ") + Spelled(side, keys);

    private static string Joined(ImmutableArray<ComparedColumn> columns, int side) =>
        $"CONCAT_WS(',',{string.Join(',', columns.Select(column => column.Hex(side)))})";

    private string Spelled(int side, IEnumerable<string> keys) => $"{Key(side)} IN ('{string.Join("','", keys)}')";

    private string Key(int side) => table.Key.IsEmpty ? Digest(Text(side, table.Columns)) : Joined(table.Key, side);

    private string Bucket(int side) => $"CRC32({Text(side, table.Key.IsEmpty ? table.Columns : table.Key)})%{Buckets}";

    private string Hash(int side) => $"CAST(CONV(LEFT({Digest(Text(side, table.Columns))},16),16,10) AS UNSIGNED)";

    // SHA1 is the fastest digest that servers have. Sums of CRCs would miss some swaps of values between rows.
    private string Digest(string text) => _hasSha1 ? $"SHA1({text})" : $"SHA2({text},256)";

    private string Text(int side, ImmutableArray<ComparedColumn> columns)
    {
        List<string> parts = [];
        long room = InlineBytes;
        foreach (ComparedColumn column in columns)
        {
            if (column is { IsNullable: true, IsConverted: true })
            {
                // A conversion that fails gives NULL, which must not be taken for the column's own.
                parts.Add($"ISNULL({column.At(side)?.Sql ?? "0"})");
            }

            if (column.Kind is ValueForm.Document)
            {
                continue;
            }

            string form = column.Form(side);
            if (column.Kind is not (ValueForm.Text or ValueForm.Bytes))
            {
                parts.Add($"{form},{Comma}");
            }
            else if (column.Bytes <= room)
            {
                room -= column.Bytes;
                parts.Add($"LENGTH({form}),{Comma},{column.Binary(side)}");
            }
            else
            {
                // A value that is too long to be converted must not look like any other.
                parts.Add($"IF({column.At(side)?.Sql ?? form} IS NULL,'',IFNULL({Digest(form)},RAND())),{Comma}");
            }
        }

        // CONCAT_WS skips a NULL together with its separator, so the commas are arguments.
        return $"CONCAT_WS(x'',{string.Join(',', parts.DefaultIfEmpty("0"))})";
    }

    /// <summary>Spelled out, since servers use no index for a comparison of whole tuples.</summary>
    private string Beyond(int side, string bound, string sign, string lastSign)
    {
        string[] values = bound.Split(',');
        return "(" + string.Join(" OR ", table.Order.Select((column, at) => string.Join(" AND ",
        [
            .. table.Order.Take(at).Select((earlier, place) => earlier.Compare(side, "=", values[place])),
            column.Compare(side, at == values.Length - 1 ? lastSign : sign, values[at]),
        ]))) + ")";
    }

    private string From(int side, string condition) => $" FROM {table.Sides[side].Name} WHERE ({condition})";
}
