using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>
/// Goal: restoring an orchestrator's keys never lowers a fencing token, and other stores are restored as they were.
/// Method: the data folder of a server with one key is restored.
/// </summary>
public sealed class RevisionBumpTests : IDisposable
{
    private const string OfOrchestrator = "/shop/__ao__/resigned";
    private const string Several = " --name a --initial-cluster a=http://127.0.0.1:1,b=http://127.0.0.1:2";

    private readonly AoShell _ao = new();

    [Theory]
    [InlineData("/other", "", 2)]
    [InlineData(OfOrchestrator, " --bump-revision 0", 2)]
    [InlineData(OfOrchestrator, " --bump-revision 5 --mark-compacted", 7)]
    [InlineData(OfOrchestrator, Several, 1_000_000_002)]
    [InlineData("/shop/own/schema-version", Several, 1_000_000_002)]
    public async Task Only_the_keys_of_an_orchestrator_get_a_bump_by_default(string key, string flags, long revision)
    {
        await CreateAsync(key);

        Assert.Equal(revision, await RestoreAsync("new", flags));
    }

    [Fact]
    public async Task A_later_restore_of_the_same_backup_gets_a_higher_revision()
    {
        await CreateAsync(OfOrchestrator);

        long first = await RestoreAsync("first");
        await RealTime.DelayAsync(TimeSpan.FromSeconds(1.1));

        Assert.InRange(await RestoreAsync("second"), first + 100_000, 1L << 53);
    }

    public void Dispose() => _ao.Dispose();

    private async Task CreateAsync(string key)
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(new() { DataDir = _ao.In("old") });
        await using var client = TestClient.Connect($"{server.Address}");
        await client.Kv.PutAsync(key, "1");
    }

    private async Task<long> RestoreAsync(string folder, string flags = "")
    {
        await _ao.RunAsync($"store snapshot restore old --data-dir {folder}{flags}");
        string status = await _ao.RunAsync($"store snapshot status {folder} -o plain");
        return long.Parse(status.Split('\t')[1], System.Globalization.CultureInfo.InvariantCulture);
    }
}
