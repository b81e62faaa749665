namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>
/// Goal: a store moves from real etcd to the embedded one and back, and clients see the same on both sides.
/// Method: real processes and the tools as people type them. Both servers then get the same writes, and must agree.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class MovingTests : IDisposable
{
    private static readonly ServerProcessOptions Real = new() { Flags = ["--bcrypt-cost=4"] };
    private static readonly ServerProcessOptions Embedded = new() { Binary = EtcdBinary.Embedded };

    private readonly AoShell _ao = new();

    [Fact]
    public async Task A_snapshot_of_etcd_becomes_three_members_with_all_that_it_holds()
    {
        await using ServerProcess etcd = await ServerProcess.StartAsync(Real);
        await MovedStore.FillAsync(etcd);

        await SaveAsync(etcd, "etcd.db");
        ImmutableArray<ServerProcess> members =
            await ServerProcess.StartClusterAsync(Embedded with { Members = 3, Restore = Restoring("etcd.db") });

        await using ServerProcess first = members[0], second = members[1], third = members[2];
        await AssertSameAsync(etcd, first);
        Assert.Equal(await MovedStore.DescribeAsync(etcd), await MovedStore.DescribeAsync(second));
        await AssertAnnMayOnlyReadAsync(third);
    }

    [Fact]
    public async Task A_snapshot_of_one_embedded_member_becomes_three()
    {
        await using ServerProcess source = await ServerProcess.StartAsync(Embedded);
        await using EtcdClient old = MovedStore.Connect(source);
        await old.Kv.PutAsync("/old", "1");
        await new EtcdCtl(source).RunAsync("snapshot", "save", In("backup"));
        await old.Kv.PutAsync("/new", "2");

        ImmutableArray<ServerProcess> members = await ServerProcess.StartClusterAsync(
            Embedded with { Members = 3, Restore = Restoring("backup", "--initial-cluster-token=moved") });

        await using ServerProcess first = members[0], second = members[1], third = members[2];
        await using EtcdClient writer = MovedStore.Connect(first);

        // A read waits for the first leader, and may be sent again; a write may not.
        Assert.NotNull(await writer.Kv.GetAsync("/old"));
        await writer.Kv.PutAsync("/new", "2");
        foreach (ServerProcess member in members)
        {
            await using EtcdClient reader = MovedStore.Connect(member);
            Assert.NotNull(await reader.Kv.GetAsync("/new"));
            Assert.Equal((await old.Maintenance.HashKvAsync()).Hash, (await reader.Maintenance.HashKvAsync()).Hash);
            Assert.Equal(
                ["m0", "m1", "m2"],
                (await reader.Cluster.MemberListAsync()).Members.Select(one => one.Name).Order(StringComparer.Ordinal));
        }
    }

    [Fact]
    public async Task A_backup_is_restored_by_etcd_with_all_that_it_holds()
    {
        await using ServerProcess ours = await ServerProcess.StartAsync(Embedded);
        await MovedStore.FillAsync(ours);
        await File.WriteAllTextAsync(In("password"), "root's\r\n");

        await SaveAsync(ours, "etcd.db");
        await _ao.RunAsync("store snapshot export etcd.db export.db --root-password-file password");

        await using ServerProcess etcd = await ServerProcess.StartAsync(Real with
        {
            Restore = flags => RunAsync(Utl, ["snapshot", "restore", In("etcd.db"), .. flags]),
        });

        await AssertSameAsync(ours, etcd);
        await AssertAnnMayOnlyReadAsync(etcd);

        // `snapshot status` runs bbolt's own check of all pages: as we wrote them, and after etcd has changed them.
        await SaveAsync(etcd, "changed.db");
        await RunAsync(Utl, ["snapshot", "status", In("etcd.db")]);
        await RunAsync(Utl, ["snapshot", "status", In("export.db")]);
        await RunAsync(Utl, ["snapshot", "status", In("changed.db")]);
        Assert.Matches("etcd's own format", await _ao.RunAsync("store snapshot status changed.db"));
    }

    public void Dispose() => _ao.Dispose();

    /// <summary>The tool that restores: etcdutl since etcd 3.5, etcdctl before.</summary>
    internal static string Utl => Path.Combine(Path.GetDirectoryName(EtcdBinary.First.Path) ?? "", "etcdutl") is var utl
        && File.Exists(utl) ? utl : EtcdBinary.First.Ctl;

    private static async Task AssertSameAsync(ServerProcess source, ServerProcess target)
    {
        Assert.Equal(await MovedStore.DescribeAsync(source), await MovedStore.DescribeAsync(target));
        await MovedStore.ChangeAsync(source);
        await MovedStore.ChangeAsync(target);
        Assert.Equal(await MovedStore.DescribeAsync(source), await MovedStore.DescribeAsync(target));
    }

    private static async Task AssertAnnMayOnlyReadAsync(ServerProcess server)
    {
        await using EtcdClient ann = MovedStore.Connect(server, "ann");
        Assert.Equal(300_000, (await ann.Kv.GetAsync("/large"))?.Value.Length);
        EtcdException refused =
            await Assert.ThrowsAnyAsync<EtcdException>(() => ann.Kv.PutAsync("/large", "").AsTask());
        Assert.Equal(GrpcStatusCode.PermissionDenied, refused.Status);
    }

    private static async Task RunAsync(string tool, string[] arguments)
    {
        await using var process = ToolProcess.Start(
            tool, arguments, new Dictionary<string, string>(StringComparer.Ordinal) { ["ETCDCTL_API"] = "3" });
        await process.EndAsync(string.Join(' ', arguments));
        Assert.True(process.ExitCode == 0, process.Output);
    }

    private Func<ImmutableArray<string>, Task> Restoring(string file, params string[] more) =>
        flags => _ao.RunAsync($"store snapshot restore {file}", [.. flags, .. more]);

    private Task<string> SaveAsync(ServerProcess server, string file) =>
        new EtcdCtl(server).RunAsync("--user=root:root's", "snapshot", "save", In(file));

    private string In(string file) => _ao.In(file);
}
