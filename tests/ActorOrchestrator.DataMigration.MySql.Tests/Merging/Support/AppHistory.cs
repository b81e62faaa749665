using System.Collections.Immutable;
using ActorOrchestrator.DataMigration.MySql.Tests.Differential;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Merging;

internal sealed record AppColumn(string Name, string Type, bool IsNullable = true, string? Default = null)
{
    public bool IsText => Type.StartsWith("VARCHAR", StringComparison.Ordinal);

    public bool IsTime => Type.StartsWith("DATETIME", StringComparison.Ordinal);

    public string Sql =>
        $"{Name} {Type}{(IsNullable ? "" : " NOT NULL")}{(Default is null ? "" : $" DEFAULT {Default}")}";
}

internal sealed record AppIndex(string Name, string Column, bool IsUnique);

/// <summary>It also has the key <c>id</c>, and a column <c>ref</c> that may refer to a parent.</summary>
internal sealed record AppTable(string Name, ImmutableList<AppColumn> Columns)
{
    public ImmutableList<AppIndex> Indexes { get; init; } = [];

    public (string Constraint, string Table)? Parent { get; init; }

    /// <summary>The definition of the generated column <c>g</c>; null if there is none.</summary>
    public string? Generated { get; init; }

    public string Definition => string.Join(", ", Columns.Select(column => column.Sql)
        .Concat(Indexes.Select(index => $"{index}")).Order(StringComparer.Ordinal).Append($"{Name} {Parent?.Table}"))
        + Generated;
}

/// <summary>Statements that a shard runs without a write between them, and its tables afterwards.</summary>
internal sealed record AppStep(string Sql, ImmutableList<AppTable> Tables);

/// <summary>The random schema history of an application. Names come from small pools, so that they return.</summary>
internal sealed class AppHistory(Random random)
{
    private static readonly string[] TableNames = ["t0", "t1", "t2", "t3"];
    private static readonly string[] ColumnNames = ["a", "b", "c", "d", "e"];
    private static readonly string[] IndexNames = ["i0", "i1", "i2"];
    private static readonly string[] Types = ["INT", "BIGINT", "VARCHAR(20)", "VARCHAR(40)"];
    private static readonly string[] TimeTypes = ["DATETIME(6)", "DATETIME(2)", "DATETIME"];

    private readonly List<AppStep> _steps = [];

    private ImmutableList<AppTable> Tables => _steps is [.., var last] ? last.Tables : [];

    /// <summary>Its first steps create two tables.</summary>
    public static List<AppStep> Create(Random random, int length)
    {
        var history = new AppHistory(random);
        while (history._steps.Count < length)
        {
            if (history.Tables.Count < 2 || random.Chance(12))
            {
                history.CreateTable();
            }
            else
            {
                history.Change(random.Pick(history.Tables));
            }
        }

        return history._steps;
    }

    private void Change(AppTable table)
    {
        Action<AppTable> change = random.Next(100) switch
        {
            < 16 => AddColumn,
            < 23 => DropColumn,
            < 30 => RenameColumn,
            < 39 => ModifyColumn,
            < 45 => ChangePrecision,
            < 48 => ReplaceColumn,
            < 56 => ChangeGenerated,
            < 64 => AddIndex,
            < 71 => RedefineIndex,
            < 74 => ReplaceIndex,
            < 77 => DropIndex,
            < 83 => ChangeParent,
            < 89 => RenameTable,
            < 94 => Truncate,
            _ => DropTable,
        };
        change(table);
    }

    private void Add(string sql, AppTable before, AppTable after) =>
        _steps.Add(new AppStep(sql, Tables.Replace(before, after)));

    private string? FreeName(IEnumerable<string> pool, IEnumerable<string> used) =>
        pool.Except(used, StringComparer.Ordinal).ToArray() is [_, ..] free ? random.Pick(free) : null;

    private string? FreeColumn(AppTable table) => FreeName(ColumnNames, table.Columns.Select(column => column.Name));

    private bool HasChildren(AppTable table) => Tables.Exists(other => table.Name.Is(other.Parent?.Table ?? ""));

    private AppColumn NewColumn(string name) => random.Next(20) switch
    {
        < 3 => new AppColumn(name, TimeTypes[0]),
        < 11 => new AppColumn(name, random.Pick(Types)),
        < 16 => new AppColumn(name, random.Pick(Types), random.Chance(50), $"'{random.Next(1, 9)}'"),
        < 19 => new AppColumn(name, random.Pick(Types), IsNullable: false),
        _ => new AppColumn(name, "DATETIME", Default: "CURRENT_TIMESTAMP"),
    };

    private void CreateTable()
    {
        if (FreeName(TableNames, Tables.Select(table => table.Name)) is not { } name)
        {
            return;
        }

        var table = new AppTable(name, [.. ColumnNames.Take(random.Next(1, 4)).Select(NewColumn)]);
        string key = "";
        if (!Tables.IsEmpty && random.Chance(40))
        {
            table = table with { Parent = ($"fk{_steps.Count}", random.Pick(Tables).Name) };
            key = $", {KeyOf(table)}";
        }

        string columns = string.Join(", ", table.Columns.Select(column => column.Sql));
        _steps.Add(new AppStep(
            $"CREATE TABLE {name} (id INT PRIMARY KEY, ref INT, {columns}, KEY by_ref (ref){key})", Tables.Add(table)));
        if (random.Chance(50))
        {
            AddIndex(table);
        }
    }

    private string KeyOf(AppTable table) =>
        $"CONSTRAINT {table.Parent!.Value.Constraint} FOREIGN KEY (ref) REFERENCES {table.Parent.Value.Table} (id) "
        + $"ON DELETE {random.Pick("CASCADE", "CASCADE", "SET NULL")}";

    private void AddColumn(AppTable table)
    {
        if (FreeColumn(table) is { } name)
        {
            AppColumn column = NewColumn(name);
            string backfill = !column.IsTime && random.Chance(30) ? $"; UPDATE {table.Name} SET {name} = id" : "";
            Add($"ALTER TABLE {table.Name} ADD {column.Sql}{random.Pick("", "", " AFTER id")}{backfill}",
                table, table with { Columns = table.Columns.Add(column) });
        }
    }

    private static AppTable Without(AppTable table, AppColumn column) => table with
    {
        Columns = table.Columns.Remove(column),
        Indexes = table.Indexes.RemoveAll(index => index.Column.Is(column.Name)),
    };

    private void DropColumn(AppTable table)
    {
        if (table.Columns.Count > 1)
        {
            AppColumn column = random.Pick(table.Columns);
            Add($"ALTER TABLE {table.Name} DROP COLUMN {column.Name}", table, Without(table, column));
        }
    }

    private void ReplaceColumn(AppTable table)
    {
        if (FreeColumn(table) is { } name)
        {
            (AppColumn old, AppColumn column) = (random.Pick(table.Columns), NewColumn(name));
            AppTable after = Without(table, old);
            Add($"ALTER TABLE {table.Name} ADD {column.Sql}, DROP COLUMN {old.Name}",
                table, after with { Columns = after.Columns.Add(column) });
        }
    }

    private void RenameColumn(AppTable table)
    {
        if (FreeColumn(table) is not { } name)
        {
            return;
        }

        AppColumn old = random.Pick(table.Columns);
        AppColumn column = old with { Name = name };
        string how = random.Pick($"CHANGE {old.Name} {column.Sql}", $"RENAME COLUMN {old.Name} TO {name}");
        Add($"ALTER TABLE {table.Name} {how}", table, table with
        {
            Columns = table.Columns.Replace(old, column),
            Indexes = table.Indexes.ConvertAll(
                index => index.Column.Is(old.Name) ? index with { Column = name } : index),
        });
    }

    private void ModifyColumn(AppTable table)
    {
        AppColumn old = random.Pick(table.Columns);
        AppColumn column = random.Next(4) switch
        {
            0 => old with { IsNullable = !old.IsNullable },
            1 => old with { Default = random.Chance(30) ? null : $"'{random.Next(1, 9)}'" },
            _ => old with { Type = random.Pick(Types) },
        };
        if (old.IsTime)
        {
            return;
        }

        string name = old.Name;
        string backfill = (old.IsNullable && !column.IsNullable) || (old.IsText && !column.IsText)
            ? $"UPDATE {table.Name} SET {name} = id WHERE {name} IS NULL OR CHAR_LENGTH({name}) = 0; "
            : "";
        Add($"{backfill}ALTER TABLE {table.Name} MODIFY {column.Sql}",
            table, table with { Columns = table.Columns.Replace(old, column) });
    }

    /// <summary>A server drops digits of a time without an error, and without a row in the binlog.</summary>
    private void ChangePrecision(AppTable table)
    {
        if (table.Columns.Find(column => column is { IsTime: true, Default: null }) is { } old)
        {
            AppColumn column = old with { Type = FreeName(TimeTypes, [old.Type])! };
            Add($"ALTER TABLE {table.Name} MODIFY {column.Sql}",
                table, table with { Columns = table.Columns.Replace(old, column) });
        }
    }

    private void AddIndex(AppTable table)
    {
        if (FreeName(IndexNames, table.Indexes.Select(index => index.Name)) is not { } name)
        {
            return;
        }

        AppColumn column = random.Pick(table.Columns);
        var index = new AppIndex(name, column.Name, !column.IsTime && random.Chance(30));
        string start = index.IsUnique ? $"UPDATE {table.Name} SET {column.Name} = id; CREATE UNIQUE" : "CREATE";
        Add($"{start} INDEX {name} ON {table.Name} ({column.Name})",
            table, table with { Indexes = table.Indexes.Add(index) });
    }

    private void RedefineIndex(AppTable table)
    {
        if (table.Indexes.IsEmpty)
        {
            return;
        }

        (AppIndex old, AppColumn column) = (random.Pick(table.Indexes), random.Pick(table.Columns));
        var index = new AppIndex(old.Name, column.Name, !column.IsTime && random.Chance(70));
        string backfill = index.IsUnique ? $"UPDATE {table.Name} SET {column.Name} = id; " : "";
        string key = $"{(index.IsUnique ? "UNIQUE " : "")}KEY {index.Name} ({column.Name})";
        Add($"{backfill}ALTER TABLE {table.Name} DROP INDEX {old.Name}, ADD {key}",
            table, table with { Indexes = table.Indexes.Replace(old, index) });
    }

    /// <summary>Shards before and after these two steps have the same key under different names.</summary>
    private void ReplaceIndex(AppTable table)
    {
        if (table.Indexes.Find(index => index.IsUnique) is not { } old
            || FreeName(IndexNames, table.Indexes.Select(index => index.Name)) is not { } name)
        {
            RedefineIndex(table);
            return;
        }

        AppTable without = table with { Indexes = table.Indexes.Remove(old) };
        Add($"DROP INDEX {old.Name} ON {table.Name}", table, without);
        Add($"CREATE UNIQUE INDEX {name} ON {table.Name} ({old.Column})",
            without, without with { Indexes = without.Indexes.Add(old with { Name = name }) });
    }

    private void ChangeGenerated(AppTable table)
    {
        if (table.Generated is not null && random.Chance(30))
        {
            Add($"ALTER TABLE {table.Name} DROP COLUMN g", table, table with { Generated = null });
            return;
        }

        // A server cannot change how the column is kept.
        string storage = table.Generated?.Split(' ')[^1] ?? random.Pick("STORED", "VIRTUAL");
        string column = $"BIGINT AS (id * {_steps.Count}) {storage}";
        Add($"ALTER TABLE {table.Name} {(table.Generated is null ? "ADD" : "MODIFY")} g {column}",
            table, table with { Generated = column });
    }

    private void DropIndex(AppTable table)
    {
        if (!table.Indexes.IsEmpty)
        {
            AppIndex index = random.Pick(table.Indexes);
            Add($"DROP INDEX {index.Name} ON {table.Name}",
                table, table with { Indexes = table.Indexes.Remove(index) });
        }
    }

    private void ChangeParent(AppTable table)
    {
        if (table.Parent is var (constraint, _))
        {
            Add($"ALTER TABLE {table.Name} DROP FOREIGN KEY {constraint}", table, table with { Parent = null });
        }
        else if (!HasChildren(table))
        {
            AppTable child = table with { Parent = ($"fk{_steps.Count}", random.Pick(Tables.Remove(table)).Name) };
            Add($"UPDATE {table.Name} SET ref = NULL; ALTER TABLE {table.Name} ADD {KeyOf(child)}", table, child);
        }
    }

    private void RenameTable(AppTable table)
    {
        if (FreeName(TableNames, Tables.Select(other => other.Name)) is not { } name)
        {
            return;
        }

        string sql = random.Pick($"RENAME TABLE {table.Name} TO {name}", $"ALTER TABLE {table.Name} RENAME TO {name}");
        _steps.Add(new AppStep(sql, Tables.Replace(table, table with { Name = name }).ConvertAll(other =>
            other.Parent is { } key && key.Table.Is(table.Name)
                ? other with { Parent = (key.Constraint, name) }
                : other)));
    }

    private void Truncate(AppTable table)
    {
        if (!HasChildren(table))
        {
            _steps.Add(new AppStep($"TRUNCATE TABLE {table.Name}", Tables));
        }
    }

    private void DropTable(AppTable table)
    {
        if (!HasChildren(table))
        {
            _steps.Add(new AppStep($"DROP TABLE {table.Name}", Tables.Remove(table)));
        }
    }
}
