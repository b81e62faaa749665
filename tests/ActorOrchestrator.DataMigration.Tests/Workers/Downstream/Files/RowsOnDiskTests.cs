using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Downstream.Files;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Downstream.Files;

/// <summary>
/// Goal: a file target holds few rows in memory, and no change, DDL or restart can tell.
/// Method: a real folder with memory for a few dozen rows; a dictionary says what is right.
/// </summary>
public sealed class RowsOnDiskTests : IDisposable
{
    private const int MemoryBytes = 8000;
    private const string Create = "CREATE TABLE t (id INT PRIMARY KEY, a MEDIUMTEXT)";
    private static readonly TableName Table = new("db", "t");
    private static readonly RowKind Insert = new(Table, new RowOrigin("s", Table), [], ["id", "a"])
    {
        MustExist = true,
        Definition = TableDefinition.Parse(Create),
    };

    private static readonly RowKind Update = Insert with { KeyNames = ["id"] };
    private static readonly RowKind Delete = Update with { Names = [] };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-downstream-");
    private readonly FileDownstream _files;
    private readonly ITarget _target;

    public RowsOnDiskTests() => _target = new DownstreamTarget(_files = New(), "task", "s");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(1, 100)]
    [InlineData(2, 3000)]
    public async Task Random_changes_give_the_rows_of_a_dictionary_and_earlier_states_stay(int seed, int keys)
    {
        var random = new Random(seed);
        var model = new SortedDictionary<int, string>();
        List<(DownstreamState State, string[] Rows)> seen = [];
        await ExecuteAsync(Create);
        for (int batch = 0; batch < 40; batch++)
        {
            DownstreamState state = await WriteAsync(Enumerable.Range(0, 150).Select(_ => Next(random, keys, model)));
            seen.Add((state, [.. model.Select(row => $"{row.Key},{row.Value}")]));
        }

        seen.Add((await New().ReadAsync(default), seen[^1].Rows));
        Assert.All(seen, one =>
        {
            Assert.Equal(one.Rows, RowsOf(one.State));
            Assert.Equal(one.Rows.Length, one.State.Tables[Table].Rows.Count);
        });
        Assert.Equal(["", ".log", ".snapshot"], _folder.GetFiles().Select(file => file.Extension).Order());
    }

    [Fact]
    public async Task All_tables_share_the_memory_also_after_a_restart()
    {
        foreach (TableName table in Enumerable.Range(0, 20).Select(number => new TableName("db", $"t{number}")))
        {
            await CommitAsync(batch => batch with { Ddls = [new(table, Create, LogPosition.Start)] });
            await WriteAsync(Inserts(40, Insert with { Target = table }));
        }

        foreach (FileDownstream process in new[] { _files, New() })
        {
            DownstreamState state = await process.ReadAsync(default);
            Assert.InRange(state.Tables.Values.Sum(table => table.Rows.MemoryBytes), 1, MemoryBytes);
            Assert.Equal(800, state.Tables.Values.SelectMany(table => table.Rows).Count());
        }
    }

    [Fact]
    public async Task A_page_begins_behind_any_key()
    {
        await ExecuteAsync(Create);
        DownstreamTable table = (await WriteAsync(Inserts(1500, Insert))).Tables[Table];
        string[] keys = [.. table.Rows.Select(row => row.Key)];

        Assert.Equal(1500, keys.Length);
        Assert.Equal(keys[1..], keys.SelectMany(key => table.Rows.After(key).Take(1)).Select(row => row.Key));
    }

    [Fact]
    public async Task DDLs_carry_rows_on_disk_and_a_refused_one_changes_nothing()
    {
        await ExecuteAsync(Create);
        await WriteAsync(Inserts(1000, Insert));

        RunnerException refused =
            await Assert.ThrowsAsync<RunnerException>(() => ExecuteAsync("ALTER TABLE t MODIFY id TINYINT"));
        await ExecuteAsync(
            "ALTER TABLE t MODIFY a INT NOT NULL", "ALTER TABLE t DROP PRIMARY KEY",
            "ALTER TABLE t ADD PRIMARY KEY (a)");
        await WriteAsync([Change(Delete with { KeyNames = ["a"] }, ["1"], [])]);

        Assert.Equal("AO-WRK-4235", refused.Code);
        await AssertRowsAsync([.. Enumerable.Range(2, 999).Select(a => $"{1000 - a},{a}")]);
    }

    [Fact]
    public async Task A_snapshot_without_its_end_is_refused()
    {
        await ExecuteAsync(Create);
        await WriteAsync(Inserts(3000, Insert));
        await using (FileStream snapshot = _folder.GetFiles("*.snapshot").Single().OpenWrite())
        {
            snapshot.SetLength(snapshot.Length - 1);
        }

        RunnerException damaged = await Assert.ThrowsAsync<RunnerException>(async () => await New().ReadAsync(default));

        Assert.Equal(("AO-WRK-4230", false), (damaged.Code, damaged.IsPassing));
    }

    [Fact]
    public async Task Safe_mode_writes_whole_rows_that_are_missing_and_counts_what_it_did_not_find()
    {
        await ExecuteAsync(Create);
        await WriteAsync(Inserts(2, Insert));
        ImmutableArray<RowChange> changes =
        [
            Change(Update, ["7"], ["7", "\"whole\""]), Change(Update, ["0"], ["5", "\"moved\""]),
            Change(Update with { Names = ["id"] }, ["1"], ["3"]), Change(Delete, ["9"], []),
        ];

        RunnerException strict = await Assert.ThrowsAsync<RunnerException>(() => WriteAsync(changes));
        await CommitAsync(batch => batch with { Rows = changes, IsSafeMode = true });

        Assert.Equal(("AO-WRK-4237", 2), (strict.Code, _target.UnmatchedRows));
        await AssertRowsAsync("3,\"1\"", "5,\"moved\"", "7,\"whole\"");
    }

    [Fact]
    public async Task What_a_database_holds_in_the_same_type_is_kept_although_strict_mode_refuses_it()
    {
        const string Dates = "CREATE TABLE t (id INT PRIMARY KEY, a DATE)";
        await ExecuteAsync(Dates);
        RowKind dates = Insert with { Definition = TableDefinition.Parse(Dates) };
        Task WriteAs(RowKind kind) => WriteAsync([Change(kind, [], ["1", "\"2020-02-31\""])]);

        await Assert.ThrowsAsync<RunnerException>(() => WriteAs(dates));
        await Assert.ThrowsAsync<RunnerException>(() => WriteAs(Insert with { IsVerified = true }));
        await WriteAs(dates with { IsVerified = true });

        await AssertRowsAsync("1,\"2020-02-31\"");
    }

    [Fact]
    public async Task Binlog_positions_survive_the_log_and_the_snapshot()
    {
        string[] positions = ["b.7:40#2.0@0-1-5", "b.7:40#2.1@0-1-5", "b.7:90#2.1~x@0-2-5", "b.7:90", "b.7:90#3.9", ""];
        await CommitAsync(batch => batch with
        {
            Ddls = [.. positions.Select(at => new DdlChange(Table, Create, LogPosition.Parse(at)))],
        });
        Assert.Equal(positions, (await New().ReadAsync(default)).History.Select(ddl => $"{ddl.Position}"));

        await WriteAsync(Inserts(1000, Insert).Select(row => row with { Position = LogPosition.Parse(positions[1]) }));

        DownstreamState state = await New().ReadAsync(default);
        Assert.Single(_folder.GetFiles("*.snapshot"));
        Assert.Equal(positions, state.History.Select(ddl => $"{ddl.Position}"));
        Assert.Equal(["b.7:40#2.1"], state.Tables[Table].Rows.Values.Select(row => $"{row.Position}").Distinct());
    }

    private static RowChange Next(Random random, int keys, SortedDictionary<int, string> model)
    {
        int id = random.Next(keys);
        string text = $"\"{new string('é', random.Next(300) is 0 ? 20_000 : random.Next(80))}\"";
        if (model.TryAdd(id, text))
        {
            return Change(Insert, [], [$"{id}", text]);
        }

        model.Remove(id);
        if (random.Next(3) is 0)
        {
            return Change(Delete, [$"{id}"], []);
        }

        int next = random.Next(3) is 0 ? random.Next(keys) : id;
        model[next] = text;
        return Change(Update, [$"{id}"], [$"{next}", text]);
    }

    private static IEnumerable<RowChange> Inserts(int count, RowKind kind) =>
        Enumerable.Range(0, count).Select(id => Change(kind, [], [$"{id}", $"\"{count - id}\""]));

    private static RowChange Change(RowKind kind, ImmutableArray<string> key, ImmutableArray<string> values) =>
        new(kind, key, values, new("1", 0), Time: 0);

    private static IEnumerable<string> RowsOf(DownstreamState state) =>
        state.Tables[Table].Rows.Values.Select(row => string.Join(',', row.Values));

    private FileDownstream New() => new(_folder.FullName, new HandClock(), logBytes: 5000, MemoryBytes);

    private Task<DownstreamState> ExecuteAsync(params string[] ddls) =>
        CommitAsync(batch => batch with { Ddls = [.. ddls.Select(sql => new DdlChange(Table, sql, new("1", 0)))] });

    private Task<DownstreamState> WriteAsync(IEnumerable<RowChange> rows) =>
        CommitAsync(batch => batch with { Rows = [.. rows] });

    private async Task<DownstreamState> CommitAsync(Func<DownstreamBatch, DownstreamBatch> fill)
    {
        Checkpoint last = await _target.ReadCheckpointAsync(default);
        await _target.CommitAsync(fill(new DownstreamBatch("task", "s", Epoch: 1, last.Number)), default);
        await _files.Compaction;
        return await _files.ReadAsync(default);
    }

    private async Task AssertRowsAsync(params string[] expected)
    {
        Assert.Equal(expected, RowsOf(await _files.ReadAsync(default)));
        Assert.Equal(expected, RowsOf(await New().ReadAsync(default)));
    }
}
