namespace ActorOrchestrator.DataMigration.MySql.Tests.Differential;

/// <summary>A table with a random key and random types, and random statements about its rows and columns.</summary>
internal sealed class RandomTable
{
    private readonly Random _random;
    private readonly SortedDictionary<string, RandomType> _columns = new(StringComparer.Ordinal);
    private readonly List<string> _extras = [];
    private readonly string _key;
    private readonly int _size;
    private int _added;

    /// <param name="earlier">The tables that can be its parents.</param>
    public RandomTable(Random random, IReadOnlyList<RandomTable> earlier)
    {
        const string Simple = "PRIMARY KEY (id)";
        (_random, Name) = (random, $"t{earlier.Count}");
        _key = earlier is [] || random.Chance(50)
            ? Simple
            : random.Pick("PRIMARY KEY (b, id)", "UNIQUE (id)", "KEY (n)");
        _size = random.Pick(40, 40, 120, _key is Simple ? 1500 : 120);
        _columns["id"] = random.Pick(RandomType.Keys);
        _columns["n"] = RandomType.Number;
        _columns["b"] = random.Pick<RandomType>(new("TINYINT", "# % 3"), new("ENUM('z','a','m')", "1 + # % 3"));
        _columns["u"] = random.Pick(RandomType.Keys);
        foreach (string column in earlier is [] ? [] : new[] { "f", "Fk" })
        {
            RandomTable parent = random.Pick([.. earlier.Where(table => table._key is Simple)]);
            RandomType id = parent._columns["id"];
            _columns[column] = id with { Template = id.Of($"1 + # % {parent._size}") };
            Parents.Add((column, parent.Name));
        }

        foreach (int number in Enumerable.Range(0, random.Next(2, 6)))
        {
            _columns[$"v{number}"] = random.Pick(RandomType.Values);
        }

        string[] extras =
        [
            $"g BIGINT AS (n * 2) {random.Pick("STORED", "VIRTUAL")}",
            "stamp TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP",
        ];
        _extras.AddRange(extras.Where(_ => random.Chance(30)));
    }

    public string Name { get; }

    /// <summary>The columns that can have a foreign key, each with its parent.</summary>
    public List<(string Column, string Parent)> Parents { get; } = [];

    public string Create(IEnumerable<string> keys)
    {
        IEnumerable<string> columns =
            _columns.Select(column => $"{column.Key} {column.Value.Sql}{(column.Key is "id" ? " NOT NULL" : "")}");
        return $"CREATE TABLE {Name} ({string.Join(", ", [.. columns, .. _extras, _key, .. keys])})";
    }

    public bool IsText(string column) => _columns[column].Sql.StartsWith("VARCHAR", StringComparison.Ordinal);

    public string Fill() => Insert("INSERT IGNORE", 1, _size, 0);

    public string[] ChangeRows()
    {
        int first = _random.Next(1, _random.Pick(12, _size));
        (int count, int shift) = (_random.Pick(1, 1, 1, 2, 5, 5, 40, _size / 2), _random.Next(10));
        string rows = $"WHERE n BETWEEN {first} AND {first + count - 1}";
        string plain = _random.Pick([.. _columns.Keys.Where(name => name[0] is 'v' or 'a')]);
        string key = _random.Pick([.. _columns.Keys.Where(name => name[0] is not ('v' or 'a' or 'n'))]);
        string Set(string column, string number) => $"{column} = {_columns[column].Of(number)}";
        string Move(int from, int to) => $"UPDATE {Name} SET {Set(key, $"{to}")} WHERE {Set(key, $"{from}")} LIMIT 1";

        return _random.Next(12) switch
        {
            < 3 => [$"UPDATE {Name} SET {Set(plain, $"n + {shift}")} {rows}"],
            < 5 =>
                [$"UPDATE IGNORE {Name} SET {Set(key, $"n + {shift}")} {rows} ORDER BY n {_random.Pick("", "DESC")}"],
            5 => [Move(first, 90_000), Move(first + 3, first), Move(90_000, first + 3)],
            6 => [$"DELETE FROM {Name} {rows}"],
            7 => [$"DELETE FROM {Name} {rows}", Insert("INSERT IGNORE", first, count, shift)],
            8 => [Insert("REPLACE", first, Math.Min(count, 40), shift)],
            9 => [$"{Insert("INSERT", first, count, shift)} ON DUPLICATE KEY UPDATE {plain} = VALUES({plain})"],
            _ => [Insert("INSERT IGNORE", first, count, shift)],
        };
    }

    public string[] ChangeTable()
    {
        string alter = $"ALTER TABLE {Name}";
        switch (_random.Next(7))
        {
            case 0 when _columns.Remove($"a{_added}"):
                return [$"{alter} DROP a{_added}"];
            case < 3:
                RandomType type = _columns[$"a{++_added}"] = _random.Pick(RandomType.Values);
                return [$"{alter} ADD a{_added} {type.Sql} {_random.Pick("", "FIRST", "AFTER n")}"];
            case 3:
                return [$"RENAME TABLE {Name} TO aside", $"RENAME TABLE aside TO {Name}"];
            case 4:
                string column = _random.Pick(["u", .. Parents.Select(parent => parent.Column)]);
                string sql = _columns[column].Sql;
                return [$"{alter} CHANGE {column} aside {sql}", $"{alter} CHANGE aside {column} {sql}"];
            case 5:
                return [$"{alter} MODIFY n BIGINT"];
            default:
                return [$"TRUNCATE {Name}", Fill()];
        }
    }

    private string Insert(string verb, int first, int count, int shift)
    {
        IEnumerable<string> values =
            _columns.Select(column => column.Value.Of(column.Key is "id" or "b" or "n" ? "x" : $"x + {shift}"));
        return $"{verb} INTO {Name} ({string.Join(',', _columns.Keys)}) SELECT {string.Join(',', values)} "
            + $"FROM noise.numbers WHERE x BETWEEN {first} AND {first + count - 1}";
    }
}
