using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Sinks;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.ChangeCapture.Tests.Sinks;

/// <summary>
/// Goal: after a failed flush, the files have each change once, in order, and in whole lines.
/// Method: real files; a flush that fails turns what it should have written into zeros, as a kernel may.
/// </summary>
public sealed class FileSinkTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-sink-");
    private readonly Dictionary<string, long> _flushed = [];
    private string? _failing;

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData("s.a.")]
    [InlineData("s.b.")]
    [InlineData("s.c.")]
    [InlineData("out")]
    public async Task A_batch_that_is_not_flushed_is_taken_back_and_written_again(string failing)
    {
        string folder = Path.Combine(_folder.FullName, "out");
        var feed = FeedDefinition.Parse(
            $"name: f\nsource: {{ type: etcd, prefix: /s/ }}\nsink: {{ type: file, folder: '{folder}' }}");
        await using var sink = new FileSink(
            new SinkContext(feed.Resolve(_ => null), 1, () => true, TimeProvider.System, TimeSpan.FromSeconds(10)),
            new DiskFlush(FailingDisk.At(Fails)));
        Change[] batch = [Insert("a", 3), Insert("b", 4), Insert("c", 5)];
        await sink.WriteAsync(new[] { Insert("a", 1), Insert("b", 2) }, default);

        _failing = failing;
        for (int i = 0; i < 3; i++)
        {
            await Assert.ThrowsAsync<SinkException>(async () => await sink.WriteAsync(batch, default));
            Assert.Equal([1, 2], Ids(folder));
            Assert.Equal(2, Directory.GetFiles(folder).Length);
        }

        _failing = null;
        await sink.WriteAsync(batch, default);
        await sink.WriteAsync(new[] { Insert("a", 6) }, default);

        Assert.Equal([1, 3, 6, 2, 4, 5], Ids(folder));
    }

    private static Change Insert(string name, long id)
    {
        var table = new ChangeTable("s", name, [new("id", ColumnKind.Integer)], [0]);
        return new(ChangeKind.Insert, table, null, new ChangeRow(table, id), new(id, DateTimeOffset.UnixEpoch));
    }

    private static IEnumerable<int> Ids(string folder) =>
        Directory.GetFiles(folder).Order(StringComparer.Ordinal).SelectMany(File.ReadAllLines).Select(line =>
            JsonElement.Parse(line).GetProperty("after").GetProperty("id").GetInt32());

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
