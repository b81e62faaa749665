using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Tables;

/// <summary>The unique index in whose order a table is read in pieces. Pure.</summary>
/// <remarks>Feed snapshots, copies and the downstream reader share it. Verify has SQL of its own, so that it finds
/// the rows that a fault here would lose.</remarks>
internal sealed record TableKey(string Index, ImmutableArray<ScanColumn> Columns)
{
    public static TableKey None { get; } = new("", []);

    public bool IsHash { get; private init; }

    /// <summary>Whether the index cannot give the order, since it has only prefixes or hashes. A server's own sort is
    /// no substitute: it looks only at the first <c>max_sort_length</c> bytes.</summary>
    public bool NeedsSort => IsHash || Columns.Any(column => column.IsPrefix);

    /// <summary>What follows the table's name, so that the server does not choose to sort.</summary>
    public string IndexHint => Columns.IsEmpty ? "" : $" FORCE INDEX ({Quoted.Write(Index)})";

    /// <returns><see cref="None"/> if the table has no key that a query can read by.</returns>
    public static TableKey Of(TableSchema table)
    {
        if (table.Key is not { Details.Hidden: null } index)
        {
            return None;
        }

        IEnumerable<ScanColumn> columns =
            from part in index.Columns
            let type = table.Column(part.Name)!.Type
            select new ScanColumn(Quoted.Write(part.Name), type.Family, type.Charset.Name, type.Elements.Length)
            {
                IsDescending = part.IsDescending,
                IsPrefix = part.Length > 0,
                BreaksRanges = Charset.BreaksRanges(type.Name, type.Charset.Word),
            };

        // A primary key is a B-tree whatever its definition says, except in the engine MEMORY, which no schema names.
        return Of(index.Name, [.. columns], isHash: index is { IsPrimary: false, Details.Method: "HASH" });
    }

    /// <summary>The same for a unique index whose columns are never NULL.</summary>
    public static TableKey Of(string index, ImmutableArray<ScanColumn> columns, bool isHash)
    {
        var key = new TableKey(index, columns) { IsHash = isHash };
        bool isPrimary = index.Equals("PRIMARY", StringComparison.OrdinalIgnoreCase);
        return isPrimary || !key.NeedsSort ? key : None;
    }

    /// <summary>Whether a query can continue after a row without losing others.</summary>
    public bool HasRanges(bool isMariaDb) =>
        !Columns.IsEmpty && !(isMariaDb && Columns.Any(column => column.BreaksRanges));

    public TableKey Ascending() =>
        this with { Columns = [.. Columns.Select(one => one with { IsDescending = false })] };

    /// <summary>The same key, where an ENUM or SET has only some values.</summary>
    public TableKey WithNumbers(int column, IEnumerable<ulong> numbers) =>
        this with { Columns = Columns.SetItem(column, Columns[column] with { Numbers = [.. numbers.Order()] }) };
}
