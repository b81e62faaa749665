using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.DataMigration.MySql.Source;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary><b>Goal</b>: the copy and the log behind it have each write once. <b>Method</b>: real servers; writers and
/// DDLs run during the copy, and the worker's files are damaged.</summary>
[Collection(nameof(SourceServers))]
[Trait(Tier.Name, Tier.Slow)]
public sealed class SourceCopyContract(SourceServers servers)
{
    private const string Reader = "SELECT, REPLICATION SLAVE, REPLICATION CLIENT";
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, v TEXT); INSERT INTO t VALUES (-1, 'a')";

    [Theory]
    [InlineData($"{Reader}, RELOAD", "InnoDB")]
    [InlineData($"{Reader}, LOCK TABLES", "MyISAM")]
    [InlineData("ALL", "MyISAM")]
    [InlineData(Reader, "InnoDB")]
    public async Task Copies_under_four_writers_lose_and_repeat_nothing(string privileges, string engine)
    {
        const string Columns = "(id INT AUTO_INCREMENT PRIMARY KEY, v INT)";
        for (int copy = 0; copy < (TestRun.IsLong ? 12 : 3); copy++)
        {
            await using Subtask subtask = await Subtask.OnAsync(
                servers, $"CREATE TABLE t {Columns}; CREATE TABLE u {Columns} ENGINE = {engine}");
            await subtask.UseAccountAsync(privileges);
            MySqlConnection[] writers =
                await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => servers.Upstream.OpenAsync()));

            var copying = Task.Run(() => subtask.RunUntilAsync(_ => subtask.Status.Unit is "load"));
            await Task.WhenAll(
                writers.Select((writer, at) => WriteAsync(writer, $"{subtask.Name}.{"tu"[at % 2]}", copying)));
            await copying;

            await subtask.AssertEqualAsync("SELECT 't', t.* FROM t UNION ALL SELECT 'u', u.* FROM u ORDER BY 1, 2");
            Assert.Equal(!TestServers.IsMariaDb && privileges is Reader, !subtask.Status.Warnings.IsEmpty);
        }
    }

    [Fact]
    public async Task A_table_without_snapshots_is_not_copied_without_a_lock()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; ALTER TABLE t ENGINE = MyISAM");

        await subtask.UseAccountAsync(Reader);

        await subtask.FailsAsync("AO-SRC-4630", "LOCK TABLES");
    }

    [Theory]
    [InlineData("ALTER TABLE t ADD w INT DEFAULT 5")]
    [InlineData("TRUNCATE t; INSERT INTO t VALUES (5, 'e')")]
    [InlineData("RENAME TABLE t TO x, u TO t, x TO u")]
    [InlineData("ALTER TABLE a ADD w INT DEFAULT 5")]
    public async Task A_ddl_during_the_copy_has_no_table_read_twice(string ddl)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE a LIKE t;"
            + "CREATE TABLE b LIKE t; CREATE TABLE u LIKE t; INSERT INTO b VALUES (2, 'b'); INSERT u VALUES (3, 'c')");
        subtask.Config = subtask.Config with { OwnSettings = new SubtaskSettings { DumpThreads = 1 } };
        var once = new Lazy<Task>(() => subtask.WriteAsync($"SET lock_wait_timeout = 20; {ddl}"));

        subtask.BeforeDiskWrite = () => once.Value.GetAwaiter().GetResult();

        await subtask.AssertEqualAsync("SELECT * FROM t LEFT JOIN a ON TRUE");
        Assert.Equal(3, subtask.Status.Rows);
    }

    [Fact]
    public async Task Without_the_log_a_ddl_on_a_table_that_was_not_read_yet_restarts_the_copy()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE a SELECT * FROM t");
        await subtask.UseAccountAsync("SELECT, RELOAD");
        subtask.Config = subtask.Config with { Mode = TaskMode.Full, OwnSettings = new() { DumpThreads = 1 } };
        var once = new Lazy<Task>(() => subtask.WriteAsync("TRUNCATE t; INSERT INTO t VALUES (5, 'e')"));

        subtask.BeforeDiskWrite = () => once.Value.GetAwaiter().GetResult();

        await subtask.FailsAsync("AO-SRC-4631", "before it was read", isPassing: true);
        await subtask.AssertEqualAsync();
    }

    [Theory]
    [InlineData("copy-1", "8814B3C73201FD7E")] // Written by 0.2.0.
    [InlineData("copy-2", "7245EB678F50FB64")] // Written by 0.6.0, which compressed with ZstdSharp.
    public async Task A_copy_that_a_release_wrote_is_read_from_the_middle_of_a_block(string fixture, string id)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        string dump = Directory.CreateDirectory(Path.Combine(subtask.Folder, "dump")).FullName;
        string stored = Path.Combine(Checkout.Root, "tests/ActorOrchestrator.DataMigration.MySql.Tests/testdata");
        foreach (string file in Directory.GetFiles(Path.Combine(stored, fixture)))
        {
            File.Copy(file, Path.Combine(dump, Path.GetFileName(file)));
        }

        await using var bare = new BareSource(subtask);
        LogEvent.Row second = Assert.Single(await bare.RowsAsync(SourcePart.Copy, new LogPosition("copy", 1), 1));

        Assert.Equal(id, (await bare.Source.FindCopyAsync(default))?.Id);
        Assert.Equal(
            """2 "é\"\u000a2" {"$b64":"yB5yjZ1ML2NvBn+JzBSGLA=="} 2.29 0.6666667 "ä" 2""",
            $"{string.Join(' ', second.Values!.Value.Values)} {second.End.Offset}");
    }

    [Fact]
    public async Task An_interrupted_load_continues_from_the_same_copy()
    {
        await using Subtask subtask =
            await Subtask.OnAsync(servers, $"{Table}; INSERT INTO t SELECT n, SHA2(n, 256) FROM {Subtask.Numbers(4)}");
        await subtask.SetGlobalAsync("sql_select_limit", "1000");
        await subtask.RunUntilAsync(_ => subtask.Status.Rows > 5_000);
        await DumpedAsync(subtask);

        await subtask.PauseAsync();
        await subtask.WriteAsync("DELETE FROM t WHERE id % 100 = 0");
        subtask.BeforeDiskWrite = () => Assert.Fail("It copied again.");
        await subtask.RunUntilAsync(_ => true);
        Assert.Equal(("load", 10_001), (subtask.Status.Unit, subtask.Status.Figures.CopyTotal));

        await subtask.AssertEqualAsync();
        Assert.Empty(Directory.GetFileSystemEntries(subtask.Folder));
    }

    [Theory]
    [InlineData("0.rows", 30, "a block has a wrong checksum")]
    [InlineData("0.rows", 11, "a block has a wrong size")]
    [InlineData("0.rows", -1, "too short")]
    [InlineData("manifest", 45, "the manifest has a wrong checksum")]
    [InlineData("manifest", 14, "not in format 1")]
    public async Task A_damaged_copy_is_not_loaded(string file, int flipped, string words)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, Table);
        await subtask.RunUntilAsync(_ => subtask.Status.Unit is "load");
        await DumpedAsync(subtask);
        await subtask.PauseAsync();

        string path = Path.Combine(subtask.Folder, "dump", file);
        byte[] bytes = await File.ReadAllBytesAsync(path);
        await File.WriteAllBytesAsync(
            path, flipped < 0 ? bytes[..^1] : [.. bytes.Select((old, at) => (byte)(at == flipped ? old ^ 4 : old))]);

        await subtask.FailsAsync("AO-SRC-4633", words);
        Directory.Delete(Path.GetDirectoryName(path)!, recursive: true);
        await subtask.AssertEqualAsync();
    }

    [Fact]
    public async Task A_full_disk_pauses_the_task_and_gets_its_space_back()
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; CREATE TABLE u LIKE t;"
            + $"INSERT t SELECT n, REPEAT('x', 2000) FROM {Subtask.Numbers(3)}; INSERT u SELECT * FROM t");

        subtask.BeforeDiskWrite = () => throw new IOException("No space left on device");

        await subtask.FailsAsync("AO-SRC-4632", "No space left on device. Free space");
        Assert.Empty(Directory.GetFileSystemEntries(subtask.Folder));
        subtask.BeforeDiskWrite = () => { };
        await subtask.AssertEqualAsync("SELECT COUNT(*) FROM t");
    }

    [Theory]
    [InlineData("0.rows")]
    [InlineData("manifest.new")]
    [InlineData("manifest")]
    public async Task A_copy_that_is_not_flushed_is_made_again(string failing)
    {
        await using Subtask subtask = await Subtask.OnAsync(servers, $"{Table}; ALTER TABLE t DROP PRIMARY KEY");
        subtask.BeforeFlush = path =>
        {
            bool isNamed = failing is "manifest" && File.Exists(Path.Combine(path, failing));
            if (isNamed || path.EndsWith(failing, StringComparison.Ordinal))
            {
                throw new IOException("Input/output error");
            }
        };

        await subtask.FailsAsync("AO-SRC-4632", "Input/output error");
        Assert.Empty(Directory.GetFileSystemEntries(subtask.Folder));
        subtask.BeforeFlush = _ => { };
        await subtask.AssertEqualAsync("SELECT COUNT(*) FROM t");
    }

    private static Task DumpedAsync(Subtask subtask) =>
        RealTime.UntilAsync(() => File.Exists(Path.Combine(subtask.Folder, "dump", "manifest")));

    private static async Task WriteAsync(MySqlConnection connection, string table, Task until)
    {
        await using (connection)
        {
            do
            {
                await connection.RunAsync(
                    $"INSERT INTO {table} (v) VALUES (1), (1); SET @id = LAST_INSERT_ID();"
                    + $"UPDATE {table} SET v = 2 WHERE id = @id; DELETE FROM {table} WHERE id = @id AND id % 3 = 2",
                    default);
            }
            while (!until.IsCompleted);
        }
    }
}
