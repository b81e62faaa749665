using System.IO.Compression;
using ActorOrchestrator.Cli.Commands.Store;
using ActorOrchestrator.EtcdServer;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Commands.Store;

/// <summary>
/// Goal: a backup is whole or it is none, and a server goes on from it.
/// Method: the verbs on a server in the process, without a socket, and on a file that real etcd wrote.
/// </summary>
public sealed class SnapshotTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-snapshot-");

    [Fact]
    public async Task What_was_saved_is_restored_into_a_folder_that_a_server_starts_on()
    {
        await using (EmbeddedEtcd first = await StartAsync("first"))
        {
            await using EtcdClient etcd = Connect(first);
            await etcd.Kv.PutAsync("/a", "1");
            await etcd.Kv.PutAsync("/a", "2");
            await RunAsync(first, "store", "snapshot", "save", "backup");
        }

        string status = await RunAsync(null, "store", "snapshot", "status", "backup", "-o", "plain");
        await RunAsync(null, "store", "snapshot", "restore", "backup", "--data-dir", "second");
        await using (EmbeddedEtcd second = await StartAsync("second"))
        {
            await using EtcdClient etcd = Connect(second);
            await etcd.Kv.PutAsync("/b", "3");
            Assert.Equal("2", (await etcd.Kv.GetAsync("/a"))?.Value.ToStringUtf8());
        }

        Assert.Matches("^[0-9a-f]{8}\t3\t2\t[0-9]+\n$", status);
        Assert.EndsWith(
            "A server would start on it.\n", await RunAsync(null, "store", "check", "data", "second"),
            StringComparison.Ordinal);
        Assert.Contains(
            "\tput\t/b\n", await RunAsync(null, "store", "dump-wal", "second", "-o", "plain"),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_snapshot_of_etcd_is_restored_and_goes_back_as_an_export()
    {
        Write("etcd.db", OfEtcd());

        string status = await RunAsync(null, "store", "snapshot", "status", "etcd.db", "-o", "plain");
        await RunAsync(null, "store", "snapshot", "restore", "etcd.db", "--data-dir", "new");
        await using (EmbeddedEtcd server = await StartAsync("new"))
        {
            await using EtcdClient etcd = Connect(server);
            await etcd.Kv.PutAsync("/b", "3");
            await etcd.Auth.UserAddAsync(new() { Name = "ann", Password = new string('x', 73) });
            await RunAsync(server, "store", "snapshot", "save", "backup");
        }

        await RunAsync(null, "store", "snapshot", "export", "backup", "dry.db", "--dry-run");
        string said = await RunAsync(null, "store", "snapshot", "export", "backup", "out.db");

        Assert.Equal("d0ee2086\t4\t1\t24576\n", status);
        Assert.Matches("(?s)^Exported revision 5.*etcdutl snapshot restore out.db.*of: ann.*user passwd NAME", said);
        Assert.Matches("\t5\t2\t", await RunAsync(null, "store", "snapshot", "status", "out.db", "-o", "plain"));
        Assert.Equal(["backup", "etcd.db", "new", "out.db"], Names());
        Assert.True(OperatingSystem.IsWindows() || File.GetUnixFileMode(Path.Combine(_folder.FullName, "out.db"))
            is (UnixFileMode.UserRead | UnixFileMode.UserWrite));
        Assert.StartsWith("AO-RFT-6023", Refusal("export backup out.db"), StringComparison.Ordinal);
        Assert.StartsWith("AO-RFT-6026", Refusal("export backup missing/out.db"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_copy_of_etcds_database_needs_the_flag_and_is_still_checked()
    {
        Write("db", OfEtcd()[..^32]);
        Write("cut", OfEtcd()[..^(32 + 4096)]);

        Assert.Matches("(?s)^AO-CLI-9122.*--skip-hash-check", Refusal("restore db --data-dir new"));
        Assert.StartsWith(
            "AO-RFT-6021", Refusal("restore cut --data-dir new --skip-hash-check"), StringComparison.Ordinal);
        Assert.Equal(["cut", "db"], Names());
        await RunAsync(null, "store", "snapshot", "restore", "db", "--data-dir", "new", "--skip-hash-check");
        Assert.Equal(["cut", "db", "new"], Names());
    }

    [Fact]
    public void A_restore_that_fails_halfway_removes_its_folder()
    {
        // A path so long that the snapshot can be written, but cannot get its final name.
        Write("etcd.db", OfEtcd());
        string deep = _folder.FullName;
        while (Record.Exception(() => File.Create(Path.Combine(deep, new string('x', 45))).Dispose()) is null)
        {
            deep = Directory.CreateDirectory(Path.Combine(deep, "0123456789")).FullName;
        }

        string said = Refusal($"restore etcd.db --data-dir {Path.GetRelativePath(_folder.FullName, deep)}/new");

        Assert.StartsWith("AO-RFT-6009", said, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(deep));
    }

    [Theory]
    [InlineData("restore etcd.db --data-dir .", "AO-RFT-6010")]
    [InlineData("restore etcd.db --data-dir . --dry-run", "AO-RFT-6010")]
    [InlineData("restore empty --data-dir new --skip-hash-check", "AO-RFT-6020")]
    [InlineData("restore etcd.db --data-dir new --initial-cluster n1", "AO-CLI-9003")]
    [InlineData("restore etcd.db --data-dir new --name c --initial-cluster a=http://a:1,b=http://b:1", "AO-CLI-9003")]
    [InlineData(
        "restore etcd.db --data-dir new --initial-cluster default=http://a:1 --initial-advertise-peer-urls http://b:1",
        "AO-CLI-9003")]
    [InlineData("restore etcd.db --data-dir new --name a --initial-cluster a=http://a:1,b=http://a:1", "AO-SRV-7001")]
    [InlineData("export etcd.db out.db", "AO-CLI-9123")]
    [InlineData("export etcd.db out.db --root-password-file empty", "AO-CLI-9003")]
    public void What_is_refused_leaves_nothing_behind(string words, string code)
    {
        Write("etcd.db", OfEtcd());
        Write("empty", []);

        Assert.StartsWith(code, Refusal(words), StringComparison.Ordinal);
        Assert.Equal(["empty", "etcd.db"], Names());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(600)]
    public void A_file_that_was_cut_off_or_changed_is_none(int at)
    {
        var ao = new AoOnModel { Folder = _folder.FullName };
        ao.Run("kv", "put", "/a", new string('x', 1_000));
        ao.Run("store", "snapshot", "save", "backup");
        string path = Path.Combine(_folder.FullName, "backup");
        byte[] bytes = File.ReadAllBytes(path);

        bytes[at] ^= 1;
        File.WriteAllBytes(path, bytes);
        string changed = ao.Run("store", "snapshot", "status", "backup").Error;
        bytes[at] ^= 1;
        File.WriteAllBytes(path, bytes[..^(at + 1)]);
        string cut = ao.Run("store", "snapshot", "status", "backup").Error;

        Assert.StartsWith("AO-CLI-9122", changed, StringComparison.Ordinal);
        Assert.StartsWith("AO-CLI-9122", cut, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_does_not_arrive_whole_leaves_the_old_backup_alone()
    {
        string path = Path.Combine(_folder.FullName, "backup");
        File.WriteAllText(path, "old");

        await Assert.ThrowsAsync<CliException>(() => SnapshotFile.SaveAsync(Parts(), path, CancellationToken.None));

        Assert.Equal("old", File.ReadAllText(path));
        Assert.Single(_folder.GetFiles());

        static async IAsyncEnumerable<SnapshotResponse> Parts()
        {
            await Task.CompletedTask;
            yield return new SnapshotResponse { Blob = ByteString.CopyFrom(new byte[512]) };
            yield return new SnapshotResponse { Blob = ByteString.CopyFrom(new byte[32]) };
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static byte[] OfEtcd()
    {
        using var packed = new GZipStream(
            File.OpenRead(Path.Combine(AppContext.BaseDirectory, "testdata", "bolt", "last-deleted.db.gz")),
            CompressionMode.Decompress);
        using var bytes = new MemoryStream();
        packed.CopyTo(bytes);
        return bytes.ToArray();
    }

    private void Write(string name, byte[] bytes) => File.WriteAllBytes(Path.Combine(_folder.FullName, name), bytes);

    private string[] Names() =>
        [.. _folder.GetFileSystemInfos().Select(file => file.Name).Order(StringComparer.Ordinal)];

    private string Refusal(string words) =>
        new AoOnModel { Folder = _folder.FullName }.Run(["store", "snapshot", .. words.Split(' ')]).Error;

    private static EtcdClient Connect(EmbeddedEtcd server) =>
        new(TestClient.Options("http://here"), server.OpenTransport());

    private Task<EmbeddedEtcd> StartAsync(string folder)
    {
        var options = new EtcdServerOptions
        {
            DataDir = Path.Combine(_folder.FullName, folder),
            Durability = Durability.None,
        };
        options.ListenClientUrls.Clear();
        return EmbeddedEtcd.StartAsync(options);
    }

    /// <returns>All that it wrote.</returns>
    private async Task<string> RunAsync(EmbeddedEtcd? server, params string[] words)
    {
        await using var output = new StringWriter();
        var shell = new Shell
        {
            Out = output,
            Error = output,
            In = Stream.Null,
            Time = new Testing.Virtual.VirtualTime(),
            Folder = _folder.FullName,
            Connect = _ => Connect(server!),
        };
        Assert.True(await Ao.RunAsync(words, shell, CancellationToken.None) == ExitCodes.Done, output.ToString());
        return output.ToString();
    }
}
