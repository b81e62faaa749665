using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>Plays a script of DDLs on a lock. Its lines are:
/// <code>
/// 3 tables (a INT)                   begin anew: t1, t2, t3, each with id INT PRIMARY KEY and this
/// t1: DROP a, ADD b INT => []        one info, and what is claimed of its answer; claims are separated by commas
/// each: DROP a => [] | emits         the same of every table, with the claims for each; | can begin a line
/// t2 from (a INT): ADD c INT =>      as if the table had this schema before
/// t2 again => emits                  the last info once more
/// t1 done                            what it was told is carried out
/// </code>
/// </summary>
internal sealed class LockPlay
{
    private const string Start = "ALTER TABLE `db`.`t` ";

    private static readonly LockId Id = new("task", new TableName("db", "t"));

    // What each table looks like upstream, at the place up to which it is applied.
    private readonly SortedDictionary<string, TableSchema> _upstream = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ShardChange> _last = new(StringComparer.Ordinal);
    private OptimistLock _lock = new(Id);

    public static void Run(string script)
    {
        var play = new LockPlay();
        string joined = script.ReplaceLineEndings("\n").Replace("\n|", " |", StringComparison.Ordinal);
        foreach (string line in joined.Split('\n'))
        {
            play.Line(line);
        }
    }

    private static string Specification(string ddl) => ddl[Start.Length..].Replace("`", "", StringComparison.Ordinal);

    private static ShardTableId TableOf(string name) => new(Id.Task, "s1", "db", name);

    private static TableSchema Schema(string columns) => TableSchema.Parse(
        $"CREATE TABLE t (id INT PRIMARY KEY{(columns is "()" ? "" : ", ")}{columns[1..^1]})");

    private void Line(string line)
    {
        string[] halves = line.Split("=>", StringSplitOptions.TrimEntries);
        if (line.Contains(" tables (", StringComparison.Ordinal))
        {
            Begin(int.Parse(line[..1], null), Schema(line[line.IndexOf('(', StringComparison.Ordinal)..]));
        }
        else if (line.EndsWith(" done", StringComparison.Ordinal))
        {
            ShardTableId table = TableOf(line[..2]);
            _lock = _lock.Told(table, _lock.Operations[table] with { Done = true }).WithDropsDone();
        }
        else if (line.StartsWith("each: ", StringComparison.Ordinal))
        {
            string[] claims = halves[1].Split('|', StringSplitOptions.TrimEntries);
            foreach ((string table, string claim) in _upstream.Keys.ToArray().Zip(claims))
            {
                Tell(table, Change(_upstream[table], halves[0]["each: ".Length..]), claim, line);
            }

            Assert.Equal(_upstream.Count, claims.Length);
        }
        else
        {
            string table = line[..2];
            int colon = halves[0].IndexOf(": ", StringComparison.Ordinal);
            TableSchema before = halves[0].Contains(" from (", StringComparison.Ordinal)
                ? Schema(halves[0][halves[0].IndexOf('(', StringComparison.Ordinal)..colon])
                : _upstream[table];
            ShardChange change = halves[0].EndsWith(" again", StringComparison.Ordinal)
                ? _last[table]
                : Change(before, halves[0][(colon + 2)..]);
            Tell(table, change, halves[1], line);
        }
    }

    private void Begin(int tables, TableSchema schema)
    {
        _lock = new OptimistLock(Id);
        _upstream.Clear();
        foreach (string table in Enumerable.Range(1, tables).Select(number => $"t{number}"))
        {
            _upstream[table] = schema;
            _lock = _lock.With(TableOf(table), new LockTable(schema));
        }
    }

    private static ShardChange Change(TableSchema before, string specifications)
    {
        // A comma within parentheses separates columns and lengths, not specifications.
        string[] ddls = [.. System.Text.RegularExpressions.Regex.Split(specifications, @", (?=[A-Z]+ )(?![^(]*\))")];
        var after = ImmutableArray.CreateBuilder<TableSchema>();
        foreach (string ddl in ddls)
        {
            DdlStatement statement = Assert.Single(DdlStatement.Parse(Start + ddl));
            after.Add(statement.Apply(after.LastOrDefault() ?? before)!);
        }

        return new ShardChange([.. ddls.Select(ddl => Start + ddl)], before, after.ToImmutable());
    }

    private void Tell(string table, ShardChange change, string claims, string line)
    {
        OptimistLock old = _lock;
        _lock = _lock.TrySync(TableOf(table), change);
        _last[table] = change;
        OptimistOperation told = _lock.Operations[TableOf(table)];
        if (told.Stage is ConflictStage.None)
        {
            _upstream[table] = change.After[^1];
        }
        else if (told.Stage is not ConflictStage.SkipAndWaitForRedirect)
        {
            Assert.Equal(change.Before, _lock.Tables[TableOf(table)].Schema);
        }

        foreach (string claim in claims.Split(", ", StringSplitOptions.RemoveEmptyEntries))
        {
            Assert.True(
                Holds(claim, change, told, old),
                $"{line}\nclaims for {table}: {claim}\nbut it is {told.Stage} {told.Message}\n"
                + $"[{string.Join("; ", told.Ddls.Select(Specification))}], cols {string.Join(' ', told.Columns)}, "
                + $"redirects {Redirected(old)}, un-ready {Behind}");
        }
    }

    private string Behind => string.Join(' ', _lock.Remaining.Select(table => table.Table));

    private string Redirected(OptimistLock old) => string.Join(' ', _lock.Operations
        .Where(now => now.Value.Stage is ConflictStage.Resolved
            && !ReferenceEquals(now.Value, old.Operations.GetValueOrDefault(now.Key)))
        .Select(now => now.Key.Table));

    private bool Holds(string claim, ShardChange change, OptimistOperation told, OptimistLock old) => claim switch
    {
        "emits" => told.Stage is ConflictStage.None && told.Ddls.SequenceEqual(change.Ddls),
        "[]" => told.Stage is ConflictStage.None && told.Ddls.IsEmpty,
        "skip" => told.Stage is ConflictStage.SkipAndWaitForRedirect,
        "detected" => told.Stage is ConflictStage.Detected
            && told.Message.StartsWith("AO-DDL-5103", StringComparison.Ordinal),
        "synced" => _lock.Remaining.IsEmpty,
        ['[', .. var ddls, ']'] =>
            told.Stage is ConflictStage.None && told.Ddls.Select(Specification).SequenceEqual(ddls.Split("; ")),
        ['5', ..] => told.Stage is ConflictStage.Error
            && told.Message.StartsWith($"AO-DDL-{claim}", StringComparison.Ordinal)
            && ReferenceEquals(_lock.Dropped, old.Dropped),
        _ when claim.StartsWith("remain ", StringComparison.Ordinal) => $"remain {_lock.Remaining.Length}".Is(claim),
        _ when claim.StartsWith("cols ", StringComparison.Ordinal) =>
            $"cols {string.Join(' ', told.Columns)}".Is(claim),
        _ when claim.StartsWith("redirects ", StringComparison.Ordinal) => $"redirects {Redirected(old)}".Is(claim),
        _ when claim.StartsWith("un-ready ", StringComparison.Ordinal) => $"un-ready {Behind}".Is(claim),
        _ => throw new ArgumentException($"Nobody knows how to check \"{claim}\".", nameof(claim)),
    };
}
