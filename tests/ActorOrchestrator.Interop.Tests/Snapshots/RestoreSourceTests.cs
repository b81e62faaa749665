using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using ActorOrchestrator.Etcd.Tests.Contract;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Storage;

namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>
/// Goal: what the releases have left behind is restored, whether it is a backup, a folder or a file out of one; and
/// only members that restored the same content belong together.
/// Method: the archive of 030baaa has a backup with <c>owner=ann</c>, and the folder of a follower that was killed
/// after it had acknowledged <c>owner=bob</c>. Authentication is on, and root's password is hashed with PBKDF2.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RestoreSourceTests : IDisposable
{
    private const string Bump = " --bump-revision 1000 --mark-compacted";
    private const string Cluster = "--initial-cluster n1=http://127.0.0.1:1,n2=http://127.0.0.1:2";

    private readonly AoShell _ao = new();

    public RestoreSourceTests()
    {
        Unpack("030baaa", "");
        Unpack("9241a8a", "first");
    }

    [Theory]
    [InlineData("backup.snap", "ann", 2, "AO-RFT-6033.*Unless it is a backup")]
    [InlineData("backup.snap" + Bump, "ann", 1_002, "Restored up to revision 2")]
    [InlineData("store/member/snap/0000000000000002-000000000000000b.snap", "ann", 2, "AO-RFT-6033.*It is a snapshot")]
    [InlineData("store", "bob", 3, @"^Restored\. ")]
    [InlineData("store" + Bump, "bob", 1_003, @"^Restored\. ")]
    public async Task A_source_is_restored_and_left_as_it_is(string source, string owner, long revision, string says)
    {
        string[] before = Files("store");

        Assert.Matches(says, await _ao.RunAsync($"store snapshot restore {source} --data-dir new"));

        await using EmbeddedEtcd server = await StartAsync("new");
        await using EtcdClient root = Connect(server, "root");
        RangeResponse found = await root.Kv.GetAsync(KeyRange.Prefix("owner"));
        Assert.Equal((owner, revision), (found.Kvs.Single().Value.ToText(), found.Header.Revision));
        Assert.Equal(before, Files("store"));
    }

    [Fact]
    public async Task The_folder_of_the_first_release_has_what_its_server_would_have()
    {
        string status = await _ao.RunAsync("store snapshot status first/store -o plain");
        await _ao.RunAsync("store snapshot restore first/store --data-dir new --bump-revision 0");

        await using EmbeddedEtcd old = await StartAsync("first/store"), restored = await StartAsync("new");
        await using EtcdClient expected = Connect(old), actual = Connect(restored);
        HashKVResponse hash = await expected.Maintenance.HashKvAsync();
        Assert.Equal(hash.Hash, (await actual.Maintenance.HashKvAsync()).Hash);
        Assert.Equal($"{hash.Header.Revision}", status.Split('\t')[1]);
        Assert.StartsWith(
            "AO-RFT-6005", (await _ao.TryAsync("store snapshot status first/store")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_old_password_works_after_a_new_backup_and_is_named_for_etcd()
    {
        await using ServerProcess member = await ServerProcess.StartAsync(new()
        {
            Binary = EtcdBinary.Embedded,
            Restore = flags => _ao.RunAsync("store snapshot restore store", flags),
        });

        string saved =
            await _ao.RunAsync($"store snapshot save new.db --endpoints {member.Endpoint} --user root:root's");
        await _ao.RunAsync("store snapshot restore new.db --data-dir newer");
        await File.WriteAllTextAsync(_ao.In("password"), "root's\n");

        await using EmbeddedEtcd server = await StartAsync("newer");
        await using EtcdClient root = Connect(server, "root");
        Assert.NotNull(await root.Kv.GetAsync("owner"));
        Assert.Contains("cannot verify the passwords of: root.", saved, StringComparison.Ordinal);
        foreach (string file in (string[])["backup.snap", "new.db"])
        {
            string export = $"store snapshot export {file} {file}.etcd";
            Assert.Contains("AO-RFT-6024", (await _ao.TryAsync(export)).Output, StringComparison.Ordinal);
            await _ao.RunAsync($"{export} --root-password-file password");
        }
    }

    [Fact]
    public async Task Only_members_that_restored_the_same_content_have_the_same_cluster()
    {
        List<ulong> clusters = [];
        foreach (string source in (string[])
            ["store --name n1", "store --name n2", "backup.snap --name n2", "store --name n2" + Bump])
        {
            string folder = $"new{clusters.Count}";
            await _ao.RunAsync($"store snapshot restore {source} --data-dir {folder} {Cluster}");
            clusters.Add(MemberDisk.IdentityOf(new FileDisk(), _ao.In(folder))!.Value.ClusterId);
        }

        Assert.Equal(clusters[0], clusters[1]);
        Assert.Equal(3, clusters.Distinct().Count());
    }

    [Theory]
    [InlineData("store --bump-revision 5", "AO-CLI-9003")]
    [InlineData("store --mark-compacted", "AO-CLI-9003")]
    [InlineData("store --bump-revision -5 --mark-compacted", "AO-CLI-9003")]
    [InlineData("store --bump-revision 9223372036854775807 --mark-compacted", "AO-CLI-9003")]
    [InlineData("store/member", "AO-CLI-9124")]
    public async Task What_is_refused_leaves_no_folder(string words, string code)
    {
        (_, string output) = await _ao.TryAsync($"store snapshot restore {words} --data-dir new");

        Assert.StartsWith(code, output, StringComparison.Ordinal);
        Assert.False(Directory.Exists(_ao.In("new")));
    }

    [Fact]
    public async Task One_of_several_members_is_not_forced_from_an_empty_folder()
    {
        var options = new EtcdServerOptions
        {
            Name = "n1",
            DataDir = _ao.In("typo"),
            InitialCluster = { "n1=http://127.0.0.1:1", "n2=http://127.0.0.1:2" },
            ForceNewCluster = true,
        };

        ServerException refused = await Assert.ThrowsAsync<ServerException>(() => EmbeddedEtcd.StartAsync(options));

        Assert.Equal("AO-RFT-6030", refused.Code);
    }

    public void Dispose() => _ao.Dispose();

    private static EtcdClient Connect(EmbeddedEtcd server, string? user = null) => new(
        new EtcdClientOptions
        {
            Endpoints = { EtcdEndpoint.Parse("http://here") },
            CallDeadline = RealTime.Patience,
            User = user,
            Password = user is null ? null : $"{user}'s",
        },
        server.OpenTransport());

    private Task<EmbeddedEtcd> StartAsync(string folder)
    {
        var options = new EtcdServerOptions { DataDir = _ao.In(folder), Durability = Durability.None };
        options.ListenClientUrls.Clear();
        return EmbeddedEtcd.StartAsync(options);
    }

    private string[] Files(string folder) =>
    [
        .. Directory.GetFiles(_ao.In(folder), "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            .Select(file => $"{file} {Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))}"),
    ];

    private void Unpack(string release, string folder)
    {
        using var archive = new GZipStream(
            File.OpenRead(Path.Combine(AppContext.BaseDirectory, "Members", $"release-{release}.tar.gz")),
            CompressionMode.Decompress);
        TarFile.ExtractToDirectory(archive, Directory.CreateDirectory(_ao.In(folder)).FullName, overwriteFiles: false);
    }
}
