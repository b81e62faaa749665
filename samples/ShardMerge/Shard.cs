using System.Globalization;

namespace ShardMerge;

/// <summary>One table of one source, as a database would have it.</summary>
/// <param name="schema">Its schema.</param>
/// <param name="table">Its name.</param>
/// <param name="firstKey">Its keys are from here on, so that no two shards have the same.</param>
internal sealed class Shard(string schema, string table, long firstKey)
{
    private readonly SortedDictionary<long, SortedDictionary<string, string?>> _rows = [];
    private readonly SortedDictionary<string, string?> _columns = new(StringComparer.Ordinal);
    private long _next = firstKey;

    /// <summary>Its schema.</summary>
    public string Schema => schema;

    /// <summary>Its schema and name, as events have it.</summary>
    public string Name => $"{schema}.{table}";

    /// <summary>Its name alone.</summary>
    public string Table => table;

    /// <summary>Its rows by key: each column with its value as text.</summary>
    public IReadOnlyDictionary<long, SortedDictionary<string, string?>> Rows => _rows;

    /// <summary>The columns beside the key, each with its default.</summary>
    public IReadOnlyDictionary<string, string?> Columns => _columns;

    /// <summary>Adds a column; rows that are there get its default.</summary>
    public void Add(string column, string? byDefault)
    {
        _columns[column] = byDefault;
        foreach (SortedDictionary<string, string?> row in _rows.Values)
        {
            row[column] = byDefault;
        }
    }

    /// <summary>Drops a column.</summary>
    public void Drop(string column)
    {
        _columns.Remove(column);
        foreach (SortedDictionary<string, string?> row in _rows.Values)
        {
            row.Remove(column);
        }
    }

    /// <summary>Gives a column another name.</summary>
    public void Rename(string column, string name)
    {
        _columns.Remove(column, out string? byDefault);
        _columns[name] = byDefault;
        foreach (SortedDictionary<string, string?> row in _rows.Values)
        {
            row.Remove(column, out string? value);
            row[name] = value;
        }
    }

    /// <summary>Inserts, updates or deletes a row.</summary>
    /// <returns>The event, without its time.</returns>
    public string Change(Random random)
    {
        ArgumentNullException.ThrowIfNull(random);
        int choice = _rows.Count == 0 ? 0 : random.Next(10);
        if (choice < 6)
        {
            long key = _next++;
            _rows[key] = new SortedDictionary<string, string?>(_columns, StringComparer.Ordinal);
            string given = string.Concat(_columns.Keys.ToArray().Select(column => Set(key, column, random)));
            return $$"""{"op":"insert","table":"{{Name}}","row":{"id":{{key}}{{given}}}""";
        }

        long old = _rows.Keys.ElementAt(random.Next(Math.Min(_rows.Count, 100)));
        if (choice < 9 && _columns.Count > 0)
        {
            string column = _columns.Keys.ElementAt(random.Next(_columns.Count));
            string changed = Set(old, column, random)[1..];
            return $$"""{"op":"update","table":"{{Name}}","key":{"id":{{old}}},"row":{{{changed}}}""";
        }

        _rows.Remove(old);
        return $$"""{"op":"delete","table":"{{Name}}","key":{"id":{{old}}}""";
    }

    private string Set(long key, string column, Random random)
    {
        // Dates stay dates, whatever becomes of their column.
        string value = column.EndsWith("_at", StringComparison.Ordinal)
            ? new DateTime(2026, 1, 1).AddMinutes(random.Next(500_000)).ToString(
                "yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)
            : random.Next(1_000).ToString(CultureInfo.InvariantCulture);
        _rows[key][column] = value;
        return $",\"{column}\":\"{value}\"";
    }
}
