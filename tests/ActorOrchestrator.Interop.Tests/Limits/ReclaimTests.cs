using ActorOrchestrator.Interop.Tests.Cli;

namespace ActorOrchestrator.Interop.Tests.Limits;

/// <summary>
/// Goal: a store that history has filled takes writes again after one command, and ours stays within its memory.
/// Method: the built program, on etcd and as the server under a heap limit.
/// </summary>
public sealed class ReclaimTests
{
    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never, Deadline = RealTime.Patience };

    [Fact]
    public async Task One_command_frees_a_full_etcd()
    {
        await using ServerProcess server =
            await ServerProcess.StartAsync(new() { Flags = ["--quota-backend-bytes=4000000"] });
        await using var etcd = TestClient.Connect($"{server.Endpoint}");
        EtcdException full = await Assert.ThrowsAsync<EtcdException>(() => OverwriteAsync(etcd, times: 10_000));
        Assert.Equal(EtcdErrorTexts.NoSpace.Code, full.Code);

        await using var ao = ToolProcess.Start(
            AoNode.Ao, ["store", "reclaim", "--yes", "--endpoints", $"{server.Endpoint}"]);
        await ao.EndAsync("the end of ao store reclaim");

        Assert.True(ao.ExitCode == 0, ao.Output);
        await OverwriteAsync(etcd, times: 3);
        Assert.Empty((await etcd.Maintenance.StatusAsync()).Errors);
    }

    // The first run leaves what release 0.3.0 left shortly before it ran out of that heap: a log and no snapshot.
    [Theory]
    [InlineData("DOTNET_gcConcurrent=0")]
    [InlineData("DOTNET_gcServer=1")]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task A_folder_of_history_opens_and_takes_writes_under_the_heap_limit_at_which_it_was_written(
        string collector)
    {
        const string HeapOf96MiB = "DOTNET_GCHeapHardLimit=6000000";
        await using ServerProcess server = await ServerProcess.StartAsync(new()
        {
            Binary = EtcdBinary.Embedded,
            Flags = ["--auto-compaction-retention=0", "--unsafe-no-fsync"],
        });
        await using var etcd = TestClient.Connect($"{server.Endpoint}");
        await OverwriteAsync(etcd, times: 750);
        await server.KillAsync();

        await using var limited = ToolProcess.Start(
            "env",
            [
                HeapOf96MiB, collector, EtcdBinary.Embedded.Path, "etcd", $"--data-dir={server.Data}",
                "--unsafe-no-fsync", $"--listen-client-urls={server.Endpoint}",
            ]);
        await RealTime.UntilAsync(
            () => limited.HasExited || limited.Output.Contains("is ready", StringComparison.Ordinal));
        Assert.False(limited.HasExited, limited.Output);
        await using var again = TestClient.Connect($"{server.Endpoint}");
        Exception? failure = await Record.ExceptionAsync(() => OverwriteAsync(again, times: 1_000));

        Assert.True(failure is null, $"{failure}\n{limited.Output}");
        Assert.Equal(1_750, (await again.Kv.GetAsync(KeyRange.Single("/0"))).Kvs.Single().Version);
    }

    private static async Task OverwriteAsync(EtcdClient etcd, int times)
    {
        string value = new('x', 600);
        var all = new TxnRequest { Success = { Enumerable.Range(0, 100).Select(key => Op.Put($"/{key}", value)) } };
        for (int i = 0; i < times; i++)
        {
            await etcd.Kv.TxnAsync(all, Once);
        }
    }
}
