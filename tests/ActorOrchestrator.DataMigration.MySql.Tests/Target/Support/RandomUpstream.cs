using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Target.Support;

/// <summary>Tables with few possible keys, so that random changes keep reusing them. It makes only changes that a
/// server would accept, and knows the rows that they leave.</summary>
internal sealed class RandomUpstream(string schema, int seed)
{
    private const string Columns = "a INT NOT NULL, b VARCHAR(9) COLLATE utf8mb4_general_ci NOT NULL, n INT";

    private readonly Random _random = new(seed);

    public ImmutableArray<Model> Tables { get; } =
    [
        new(new(new(schema, "plain"), $"{Columns}, PRIMARY KEY (a)"), "eE", [[0]]),
        new(new(new(schema, "second"), $"{Columns}, PRIMARY KEY (a), UNIQUE (b)"), "eE", [[0], [1]]),
        new(new(new(schema, "cased"), $"{Columns}, PRIMARY KEY (b)"), "eE", [[1]]),
        new(new(new(schema, "accented"), $"{Columns}, PRIMARY KEY (b)"), "eEé", [[1]]),
        new(new(new(schema, "pair"), $"{Columns}, PRIMARY KEY (a, b)"), "eEé", [[0, 1]]),
        new(new(new(schema, "keyless"), Columns), "eEé", []),
    ];

    public List<RowChange> Next(int count)
    {
        List<RowChange> changes = [];
        while (changes.Count < count)
        {
            if (Change(Tables[_random.Next(Tables.Length)]) is { } change)
            {
                changes.Add(change);
            }
        }

        return changes;
    }

    private RowChange? Change(Model model)
    {
        int keys = model.Keys is [] ? 2 : 60;
        char letter = model.Letters[_random.Next(model.Letters.Length)];
        string[] row = [$"{_random.Next(keys)}", $"\"{letter}{_random.Next(keys)}\"", $"{_random.Next(keys)}"];
        string[]? old = model.Rows.ElementAtOrDefault(_random.Next(50));
        if (old is not null && _random.Next(3) is 0)
        {
            model.Rows.Remove(old);
            return model.Table.Delete(string.Join('|', old));
        }

        for (int at = 0; old is not null && at < 2; at++)
        {
            row[at] = _random.Next(6) is 0 ? row[at] : old[at];
        }

        static string Fold(string value) => value.Replace('E', 'e').Replace('é', 'e');
        if (model.Rows.Any(other => other != old
            && model.Keys.Any(key => key.All(at => Fold(other[at]).Equals(Fold(row[at]), StringComparison.Ordinal)))))
        {
            return null;
        }

        model.Rows.Remove(old!);
        model.Rows.Add(row);
        return old is null
            ? model.Table.Insert(string.Join('|', row))
            : model.Table.Update(string.Join('|', old), string.Join('|', row));
    }

    internal sealed record Model(TestTable Table, string Letters, int[][] Keys)
    {
        public List<string[]> Rows { get; } = [];

        public string Text => string.Join(
            ' ', Rows.Select(row => string.Join('|', row.Select(one => one.Trim('"')))).Order(StringComparer.Ordinal));
    }
}
