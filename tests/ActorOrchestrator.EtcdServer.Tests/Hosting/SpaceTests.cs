using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer.Hosting;
using static ActorOrchestrator.Etcd.Protocol.AlarmRequest.Types;
using KeyRange = ActorOrchestrator.Etcd.KeyRange;

namespace ActorOrchestrator.EtcdServer.Tests.Hosting;

/// <summary>
/// Goal: history never fills a store whose operator has chosen no retention, and a full store recovers by itself.
/// Method: real servers with small quotas, and a client that does not repeat a refused write.
/// </summary>
public sealed class SpaceTests : IDisposable
{
    private const int KiB = 1 << 10, MiB = 1 << 20;

    private static readonly CallOptions Once = new() { Repeat = RepeatRule.Never, Deadline = RealTime.Patience };

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-space-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(0, 10 * KiB, false)]
    [InlineData(0, 300 * KiB, false)]
    [InlineData(90, 10 * KiB, false)]
    [InlineData(0, 10 * KiB, true)]
    public async Task History_does_not_fill_the_quota(int livePercent, int valueBytes, bool deletes)
    {
        await using Store store = await StartAsync(new() { QuotaBackendBytes = 2 * MiB });
        await store.WriteAsync(livePercent, 20 * KiB, i => $"/live/{i}");

        await Task.WhenAll(Enumerable.Range(0, 4).Select(writer => Task.Run(async () =>
        {
            for (int i = 0; i < 2 * MiB / valueBytes; i++)
            {
                string key = deletes ? $"/{writer}/{i}" : $"/{writer}";
                await store.WriteAsync(1, valueBytes, _ => key);
                await (deletes ? store.Client.Kv.DeleteAsync(KeyRange.Single(key)).AsTask() : Task.CompletedTask);
            }
        })));

        Assert.Empty((await store.StatusAsync()).Errors);
        Assert.Equal(livePercent, (await store.Client.Kv.GetAsync(KeyRange.Prefix("/live/"))).Kvs.Count);
        Assert.False(await store.HasRevisionAsync(1));
    }

    [Fact]
    public async Task Only_the_oldest_history_is_compacted()
    {
        await using Store store = await StartAsync(new() { QuotaBackendBytes = 2 * MiB });

        await store.WriteAsync(140, 10 * KiB);
        Assert.True(await store.HasRevisionAsync(2));
        await store.WriteAsync(20, 10 * KiB);

        await RealTime.UntilAsync(async () => !await store.HasRevisionAsync(2));
        Assert.True(await store.HasRevisionAsync(60));
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(3_600, false)]
    [InlineData(-1, true)]
    public async Task An_explicit_retention_holds_and_so_do_the_defaults_of_etcd(long retention, bool actsAsEtcd)
    {
        await using Store store = await StartAsync(
            new() { QuotaBackendBytes = MiB, AutoCompactionRetention = retention, ActsAsEtcd = actsAsEtcd });

        await store.FillAsync(_ => "/key");

        Assert.True(await store.HasRevisionAsync(2));
    }

    [Fact]
    public async Task The_alarm_clears_when_keys_are_deleted_and_when_the_quota_is_raised()
    {
        await using (Store store = await StartAsync(new() { QuotaBackendBytes = MiB, DataDir = _folder.FullName }))
        {
            await store.FillAsync(i => $"/first/{i}");
            await store.Client.Kv.DeleteAsync(KeyRange.Prefix("/first/"));

            await store.UntilWritableAsync();
            await store.FillAsync(i => $"/second/{i}");
        }

        await using Store larger = await StartAsync(new() { QuotaBackendBytes = 9 * MiB, DataDir = _folder.FullName });
        await larger.UntilWritableAsync();
    }

    [Fact]
    public async Task An_alarm_that_a_client_has_raised_stays()
    {
        await using Store store = await StartAsync(new() { HeartbeatInterval = TimeSpan.FromMilliseconds(10) });
        ulong member = (await store.StatusAsync()).Header.MemberId;

        await store.Client.Maintenance.AlarmAsync(
            new() { Action = AlarmAction.Activate, Alarm = AlarmType.Nospace, MemberID = member });
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(300));

        Assert.Single((await store.StatusAsync()).Errors);
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Only_a_store_that_was_created_for_an_orchestrator_keeps_a_small_history(
        bool wasCreatedForOne, bool keepsAll)
    {
        await (await StartAsync(Options(wasCreatedForOne))).DisposeAsync();
        await using Store store = await StartAsync(Options(isForOrchestrator: true));

        await store.WriteAsync(80, MiB);

        await RealTime.UntilAsync(async () => (await store.StatusAsync()).DbSize > 66 * MiB == keepsAll);
        Assert.Equal((keepsAll, true), (await store.HasRevisionAsync(2), await store.HasRevisionAsync(40)));

        EtcdServerOptions Options(bool isForOrchestrator) => new()
        {
            DataDir = _folder.FullName,
            IsForOrchestrator = isForOrchestrator,
            Memory = new MemoryBudget(8L << 30),
        };
    }

    [Theory]
    [InlineData(400, 0, 100)]
    [InlineData(400, 120, 160)]
    [InlineData(400, 300, 200)]
    [InlineData(100_000, 3_000, 2_048)]
    public void The_default_quota_fits_the_memory_and_a_store_that_exists(long memory, long store, long quota) =>
        Assert.Equal(quota * MiB, new MemoryBudget(memory * MiB).DefaultQuota(store * MiB));

    [Theory]
    [InlineData(false, -1, false)]
    [InlineData(false, 0, true)]
    [InlineData(true, -1, true)]
    public async Task Only_what_has_to_stay_raises_the_default_quota(bool isLive, long retention, bool isRaised)
    {
        await using (Store roomy = await StartAsync(new() { DataDir = _folder.FullName }))
        {
            await roomy.WriteAsync(30, 100 * KiB, i => isLive ? $"/{i}" : "/key");
        }

        await using Store store = await StartAsync(new()
        {
            DataDir = _folder.FullName,
            AutoCompactionRetention = retention,
            Memory = new MemoryBudget(8 * MiB),
        });
        await store.WriteAsync(1, 10 * KiB);

        Assert.Equal(isRaised, (await store.StatusAsync()).DbSizeQuota > 2 * MiB);
    }

    [Fact]
    public async Task Few_large_entries_lead_to_a_snapshot_before_their_log_exceeds_the_memory()
    {
        var options = new EtcdServerOptions { DataDir = _folder.FullName, Memory = new MemoryBudget(32 * MiB) };
        await using Store store = await StartAsync(options);

        await store.WriteAsync(30, 100 * KiB);

        await RealTime.UntilAsync(() => _folder.GetFiles("*.snap", SearchOption.AllDirectories) is not []);
        Assert.Equal(8 * MiB, (await store.StatusAsync()).DbSizeQuota);
    }

    private static async Task<Store> StartAsync(EtcdServerOptions options)
    {
        options.Durability = Durability.None;
        return new Store(await EmbeddedEtcd.StartAsync(options));
    }

    private sealed class Store(EmbeddedEtcd server) : IAsyncDisposable
    {
        public EtcdClient Client { get; } =
            new(TestClient.Options($"{server.Address}"), server.OpenTransport());

        public async Task WriteAsync(int count, int bytes, Func<int, string>? key = null)
        {
            string value = new('x', bytes);
            for (int i = 0; i < count; i++)
            {
                await Client.Kv.PutAsync(key?.Invoke(i) ?? "/key", value, options: Once);
            }
        }

        public async Task FillAsync(Func<int, string> key)
        {
            EtcdException full = await Assert.ThrowsAsync<EtcdException>(() => WriteAsync(500, 10 * KiB, key));
            Assert.Equal(EtcdErrorTexts.NoSpace.Code, full.Code);
            Assert.Single((await StatusAsync()).Errors);
        }

        public async Task UntilWritableAsync()
        {
            await RealTime.UntilAsync(async () => (await StatusAsync()).Errors.Count == 0);
            await WriteAsync(1, 10 * KiB);
        }

        public async Task<bool> HasRevisionAsync(long revision)
        {
            var read = new RangeRequest { Key = KeyRange.Single("/key").Key, Revision = revision };
            return await Xunit.Record.ExceptionAsync(() => Client.Kv.RangeAsync(read).AsTask()) is null;
        }

        public Task<StatusResponse> StatusAsync() => Client.Maintenance.StatusAsync().AsTask();

        public async ValueTask DisposeAsync()
        {
            await Client.DisposeAsync();
            await server.DisposeAsync();
        }
    }
}
