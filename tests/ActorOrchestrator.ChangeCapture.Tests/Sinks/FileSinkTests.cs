using System.Collections.Concurrent;
using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Sinks;
using ActorOrchestrator.ChangeCapture.Tests.Sources;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>
/// Goal: after a failed flush, the files have each change once, in order, and in whole lines.
/// Method: real files; a flush that fails turns what it should have written into zeros, as a kernel may.
/// </summary>
public sealed class FileSinkTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-sink-");
    private readonly ConcurrentDictionary<string, long> _flushed = [];
    private volatile string? _failing;

    private string Folder => Path.Combine(_folder.FullName, "out");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("s.a.")]
    [InlineData("s.b.")]
    [InlineData("s.c.")]
    [InlineData("out")]
    public async Task A_batch_that_is_not_flushed_is_taken_back_and_written_again(string failing)
    {
        await using FileSink sink = Open(FailingDisk.At(Fails));
        Change[] batch = [Insert("a", 3), Insert("b", 4), Insert("c", 5)];
        await WriteAsync(sink, Insert("a", 1), Insert("b", 2));

        _failing = failing;
        for (int i = 0; i < 3; i++)
        {
            await Assert.ThrowsAsync<SinkException>(() => WriteAsync(sink, batch));
            Assert.Equal([1, 2], Ids(Folder));
            Assert.Equal(2, Directory.GetFiles(Folder).Length);
        }

        _failing = null;
        await WriteAsync(sink, batch);
        await WriteAsync(sink, Insert("a", 6));

        Assert.Equal([1, 3, 6, 2, 4, 5], Ids(Folder));
    }

    [Theory]
    [InlineData(100, 100)]
    [InlineData(600, 1_800)]
    public async Task A_file_is_synced_once_for_a_commit_unless_too_many_are_open(int tables, int syncs)
    {
        int count = 0;
        await using FileSink sink = Open(path => Interlocked.Add(ref count, File.Exists(path) ? 1 : 0));
        Change[] batch = [.. Enumerable.Range(0, tables).Select(id => Insert($"t{id:D3}", id))];

        await sink.WriteAsync(batch, default);
        await sink.WriteAsync(batch, default);
        await sink.WriteAsync(batch, default);
        await sink.CommitAsync(default);

        Assert.Equal(syncs, count);
        Assert.Equal(Enumerable.Range(0, 3 * tables).Select(line => line / 3), Ids(Folder));
    }

    [Fact]
    public async Task A_row_that_cannot_be_written_takes_back_its_batch_alone_and_a_moved_file_is_left()
    {
        await using FileSink sink = Open(null);
        var floats = new ChangeTable("s", "b", [new("id", ColumnKind.Double)], [0]);
        await sink.WriteAsync(new[] { Insert("a", 1) }, default);

        await Assert.ThrowsAsync<FeedException>(() => sink.WriteAsync(
            new[] { Insert("a", 2), Insert("b", 3) with { Table = floats, After = new(floats, double.NaN) } }, default)
            .AsTask());
        await sink.CommitAsync(default);
        File.Move(Assert.Single(Directory.GetFiles(Folder)), Path.Combine(_folder.FullName, "moved"));
        await WriteAsync(sink, Insert("a", 4));

        Assert.Equal([[1], [4]], [Ids(_folder.FullName).ToArray(), [.. Ids(Folder)]]);
    }

    [Fact]
    public async Task The_files_of_a_new_store_follow_those_of_a_former_one_with_higher_epochs()
    {
        foreach ((int id, int epoch) in new[] { (1, 22), (2, 7), (3, 8), (4, 30) })
        {
            await using FileSink sink = Open(null, epoch);
            await WriteAsync(sink, Insert("a", id));
        }

        Assert.Equal([1, 2, 3, 4], Ids(Folder));
    }

    [Fact]
    public async Task A_feed_reads_again_what_a_failed_sync_has_taken_back_and_its_checkpoint_waits()
    {
        await using Rig rig = await Rig.StartAsync(
            "source: { type: etcd, prefix: /s/ }\nsink: { type: disk }",
            capture => capture.AddSink("disk", (_, _) => Open(FailingDisk.At(Fails))));
        await rig.LiveAsync();
        await rig.Etcd.Kv.PutAsync("/s/a", "1");
        string? position = (await rig.UntilAsync(feed => feed.Changes is 1)).Position;

        _failing = "etcd.kv";
        await rig.Etcd.Kv.PutAsync("/s/a", "2");
        await rig.Etcd.Kv.PutAsync("/s/a", "3");
        FeedView waiting = await rig.UntilAsync(feed => feed.NextTry is not null);
        _failing = null;
        await rig.UntilAsync(feed => feed is { Changes: 3, State: FeedState.Normal });

        Assert.Equal(("AO-CAP-8203", position, 1), (waiting.Code, waiting.Position, waiting.Changes));
        Assert.Equal([1, 2, 3], Ids(Folder, "version"));
    }

    /// <summary>Each change is a write of its own.</summary>
    private static async Task WriteAsync(FileSink sink, params Change[] changes)
    {
        foreach (Change change in changes)
        {
            await sink.WriteAsync(new[] { change }, default);
        }

        await sink.CommitAsync(default);
    }

    private static Change Insert(string name, long id)
    {
        var table = new ChangeTable("s", name, [new("id", ColumnKind.Integer)], [0]);
        return new(ChangeKind.Insert, table, null, new ChangeRow(table, id), new(id, DateTimeOffset.UnixEpoch));
    }

    private static IEnumerable<int> Ids(string folder, string column = "id") =>
        Directory.GetFiles(folder).Order(StringComparer.Ordinal).SelectMany(File.ReadAllLines).Select(line =>
            JsonElement.Parse(line).GetProperty("after").GetProperty(column).GetInt32());

    private FileSink Open(Action<string>? beforeFlush, long epoch = 1) => new(
        new SinkContext(
            WrittenLog.SpecOf("", $"{{ type: file, folder: '{Folder}' }}"), epoch, () => true, TimeProvider.System,
            TimeSpan.FromSeconds(10)),
        new DiskFlush(beforeFlush));

    private bool Fails(string path)
    {
        bool fails = _failing is not null && Path.GetFileName(path).StartsWith(_failing, StringComparison.Ordinal);
        if (File.Exists(path))
        {
            long length = new FileInfo(path).Length, flushed = _flushed.GetValueOrDefault(path);
            if (!fails)
            {
                _flushed[path] = length;
            }
            else if (length > flushed && !OperatingSystem.IsWindows())
            {
                using var file = new FileStream(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
                file.Position = flushed;
                file.Write(new byte[length - flushed]);
            }
        }

        return fails;
    }
}
