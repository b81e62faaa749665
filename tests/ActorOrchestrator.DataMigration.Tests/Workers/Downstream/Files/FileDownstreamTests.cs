using System.Globalization;
using ActorOrchestrator.DataMigration.Tests.Workers.EventLog;
using ActorOrchestrator.DataMigration.Workers;
using ActorOrchestrator.DataMigration.Workers.Downstream;
using ActorOrchestrator.DataMigration.Workers.Downstream.Files;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Downstream.Files;

/// <summary>
/// Goal: a folder is one downstream for several processes, and a process that dies leaves no half of a batch.
/// Method: real files in a folder of the test. Each <see cref="FileDownstream"/> stands for a process; another one in
/// memory gets the same batches and says what is right.
/// </summary>
public sealed class FileDownstreamTests : IDisposable
{
    private static readonly TableName Table = new("db", "t");
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-downstream-");
    private readonly MemoryDownstream _memory = new();

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Processes_see_what_others_have_written()
    {
        FileDownstream[] processes = [New(), New(), New()];

        Assert.Empty((await processes[2].ReadAsync(default)).Tables);
        for (int i = 0; i < 9; i++)
        {
            await WriteAsync(processes[i % 3], $"s{i % 2}", i);
        }

        await AssertSameAsync([.. processes, New()]);
    }

    [Fact]
    public async Task Full_logs_are_compacted_and_nobody_loses_the_thread()
    {
        FileDownstream first = New(logBytes: 1), second = New(logBytes: 1), lagging = New(), idle = New();
        await WriteAsync(first, "s1", 0);
        await lagging.ReadAsync(default);
        for (int i = 1; i < 40; i++)
        {
            FileDownstream writer = i % 2 is 0 ? first : second;
            await WriteAsync(writer, "s1", i);
            await writer.Compaction;
        }

        await AssertSameAsync(first, second, lagging, idle, New());
        Assert.InRange(_folder.GetFiles().Length, 2, 4);
        Assert.Single(_folder.GetFiles("*.snapshot"));
    }

    [Theory]
    [InlineData(0, ".log")]
    [InlineData(0, "")]
    [InlineData(2, ".log")]
    public async Task A_batch_that_is_not_flushed_never_was(int before, string failing)
    {
        string? broken = null;
        FileDownstream writer = Failing(path => Path.GetExtension(path).Equals(broken, StringComparison.Ordinal));
        for (int i = 0; i < before; i++)
        {
            await WriteAsync(writer, "s1", i);
        }

        broken = failing;
        RunnerException failure = await Assert.ThrowsAsync<RunnerException>(
            async () => await writer.CommitAsync(Batch("s1", before, before), default));

        Assert.Equal(("AO-WRK-4230", true), (failure.Code, failure.IsPassing));
        await AssertSameAsync(writer, New());
        broken = null;
        await WriteAsync(writer, "s1", before);
        await AssertSameAsync(writer, New());
    }

    [Fact]
    public async Task A_snapshot_that_is_not_flushed_replaces_no_log()
    {
        FileDownstream writer = Failing(path => Path.GetExtension(path) is ".unfinished", logBytes: 1);

        await WriteAsync(writer, "s1", 0);

        await Assert.ThrowsAsync<RunnerException>(() => writer.Compaction);
        Assert.All(_folder.GetFiles("0*"), file => Assert.Equal(".log", file.Extension));
        await AssertSameAsync(writer, New());
    }

    [Fact]
    public async Task A_torn_batch_never_was()
    {
        await WriteAsync(New(), "s1", 0);
        string log = Assert.Single(_folder.GetFiles("*.log")).FullName;
        long before = new FileInfo(log).Length;
        string expected = RunnerRig.Picture(await _memory.ReadAsync(default));
        await New().CommitAsync(Batch("s1", 1, 1), default);
        byte[] whole = await File.ReadAllBytesAsync(log);

        for (long length = before; length < whole.Length; length++)
        {
            await File.WriteAllBytesAsync(log, whole[..(int)length]);
            Assert.Equal(expected, RunnerRig.Picture(await New().ReadAsync(default)));
        }

        await WriteAsync(New(), "s1", 1);
        await AssertSameAsync(New());
    }

    [Fact]
    public async Task Damage_before_the_end_is_no_torn_batch()
    {
        await WriteAsync(New(), "s1", 0);
        await WriteAsync(New(), "s1", 1);
        string log = Assert.Single(_folder.GetFiles("*.log")).FullName;
        byte[] bytes = await File.ReadAllBytesAsync(log);
        bytes[20] ^= 1;
        await File.WriteAllBytesAsync(log, bytes);

        RunnerException damaged = await Assert.ThrowsAsync<RunnerException>(async () => await New().ReadAsync(default));

        Assert.Equal(("AO-WRK-4230", false), (damaged.Code, damaged.IsPassing));
    }

    [Fact]
    public async Task W6_An_epoch_that_another_process_has_ended_is_refused()
    {
        FileDownstream old = New();
        await WriteAsync(old, "s1", 0);
        await WriteAsync(New(), "s1", 1, epoch: 2);

        RunnerException late = await Assert.ThrowsAsync<RunnerException>(
            async () => await old.CommitAsync(Batch("s1", 2, 2), default));
        RunnerException twice = await Assert.ThrowsAsync<RunnerException>(
            async () => await old.CommitAsync(Batch("s1", 1, 2, epoch: 2), default));

        Assert.Equal(("AO-WRK-4231", "AO-WRK-4232"), (late.Code, twice.Code));
        await AssertSameAsync(old, New());
    }

    private FileDownstream New(long logBytes = 1 << 20) => new(_folder.FullName, new HandClock(), logBytes);

    private FileDownstream Failing(Func<string, bool> fails, long logBytes = 1 << 20) =>
        new(_folder.FullName, new HandClock(), logBytes, flush: new DiskFlush(FailingDisk.At(fails)));

    private async Task WriteAsync(FileDownstream to, string source, int id, long epoch = 1)
    {
        long follows = (await _memory.ReadAsync(default)).CheckpointOf("task", source).Number;
        DownstreamBatch batch = Batch(source, follows, id, epoch);
        await _memory.CommitAsync(batch, default);
        await to.CommitAsync(batch, default);
    }

    /// <summary>Changes the table, writes a row and changes the one before.</summary>
    private static DownstreamBatch Batch(string source, long follows, int id, long epoch = 1)
    {
        var origin = new RowOrigin(source, new TableName("up", "t"));
        var insert = new RowKind(Table, origin, [], ["id", "a"]);
        var update = new RowKind(Table, origin, ["id"], ["a"]);
        string now = id.ToString(CultureInfo.InvariantCulture);
        string last = (id - 1).ToString(CultureInfo.InvariantCulture);
        return new DownstreamBatch("task", source, epoch, follows)
        {
            Ddls =
            [
                new DdlChange(Table, "CREATE TABLE t (id INT PRIMARY KEY, a TEXT)", new("1", id)),
                new DdlChange(Table, $"ALTER TABLE t ADD COLUMN c{id % 7} INT DEFAULT {id % 7}", new("1", id)),
            ],
            Rows =
            [
                new RowChange(insert, [], [now, "\"new\""], new("1", id), 0),
                new RowChange(update, [last], ["\"old\""], new("2", id), 0),
            ],
            Notes = [new($"note{id % 3}", $"{id}"), new($"note{(id + 1) % 3}", null)],
        };
    }

    private async Task AssertSameAsync(params FileDownstream[] processes)
    {
        DownstreamState expected = await _memory.ReadAsync(default);
        foreach (FileDownstream process in processes)
        {
            DownstreamState actual = await process.ReadAsync(default);
            Assert.Equal(RunnerRig.Picture(expected), RunnerRig.Picture(actual));
            foreach ((string id, Checkpoint checkpoint) in expected.Checkpoints)
            {
                Assert.Equal(checkpoint.Notes, actual.Checkpoints[id].Notes);
                Assert.Equal(checkpoint with { Notes = actual.Checkpoints[id].Notes }, actual.Checkpoints[id]);
            }
        }
    }
}
