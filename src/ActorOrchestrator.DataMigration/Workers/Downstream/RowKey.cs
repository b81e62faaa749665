namespace ActorOrchestrator.DataMigration.Workers.Downstream;

/// <summary>Keys of rows as texts whose order by ordinal is that of the values, whole numbers included.</summary>
internal static class RowKey
{
    /// <summary>The columns of the key of a table.</summary>
    /// <exception cref="RunnerException">AO-WRK-4218: it has none.</exception>
    public static ImmutableArray<int> Columns(TableName table, TableSchema schema) => schema.Key is { } key
        ? [.. key.Columns.Select(part => schema.Columns.IndexOf(schema.Column(part.Name)!))]
        : throw new RunnerException(
            "AO-WRK-4218",
            $"{table} {schema} has neither a primary key nor a unique key whose columns are NOT NULL, so rows cannot "
            + "be identified. Add such a key.");

    public static string Of(ImmutableArray<string> values, ImmutableArray<int> columns) => columns.Length is 1
        ? Part(values[columns[0]])
        : Of([.. columns.Select(at => values[at])]);

    /// <param name="values">Of the columns of the key, in its order.</param>
    public static string Of(ImmutableArray<string> values) =>
        values.Length is 1 ? Part(values[0]) : string.Join(',', values.Select(Part));

    /// <summary>Longer whole numbers are greater, so their length goes first: 9 is before 10.</summary>
    private static string Part(string json) =>
        json.Length < 64 && !json.AsSpan().ContainsAnyExceptInRange('0', '9')
            ? string.Create(json.Length + 1, json, static (key, digits) =>
            {
                key[0] = (char)('0' + digits.Length);
                digits.CopyTo(key[1..]);
            })
            : json;
}
