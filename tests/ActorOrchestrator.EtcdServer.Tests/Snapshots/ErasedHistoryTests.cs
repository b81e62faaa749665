using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Testing.Virtual;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;

namespace ActorOrchestrator.EtcdServer.Tests.Snapshots;

/// <summary>
/// Goal: the state of an erased entity reaches no later backup, and soon leaves the history.
/// Method: a server in virtual time, to which a client writes the keys of an erasure.
/// </summary>
public sealed class ErasedHistoryTests
{
    private const string Entities = "/shop/__ao__/jobs/entity/";
    private const string Ann = Entities + "state/customers/ann";
    private const string Bob = Entities + "state/customers/bob";

    private readonly VirtualTime _time = new();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_backup_of_an_orchestrator_has_the_current_keys_and_no_history(bool endsWithDeletion) =>
        _time.Run(async () =>
        {
            await using IEtcdClient client = Start().Connect();
            await client.Kv.PutAsync(Bob, "old@example.com");
            await client.Kv.PutAsync(Ann, "ann@example.com");
            await client.Kv.PutAsync(Bob, "bob");
            await client.Kv.DeleteAsync(Ann);
            if (!endsWithDeletion)
            {
                await client.Kv.PutAsync("/other", "");
            }

            byte[] backup = await SaveAsync(client);

            Assert.Equal(-1, backup.AsSpan().IndexOf("@example.com"u8));
            await using IEtcdClient restored = new SimServer(_time, Import(backup)).Connect();
            RangeResponse before = await client.Kv.GetAsync(KeyRange.Prefix("/"));
            RangeResponse after = await restored.Kv.GetAsync(KeyRange.Prefix("/"));
            Assert.Equal(before.Kvs, after.Kvs);
            Assert.Equal(before.Header.Revision, after.Header.Revision);
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Only_an_erasure_makes_a_quiet_store_compact_and_the_last_minute_stays(bool restarts) =>
        _time.Run(async () =>
        {
            SimServer server = Start();
            await using IEtcdClient client = server.Connect();
            long stored = (await client.Kv.PutAsync(Ann, "ann@example.com")).Header.Revision;
            await client.Kv.DeleteAsync(Ann);
            await WaitAsync(200);
            Assert.True(server.Core.View.CompactRevision < stored);

            await client.Kv.PutAsync(Entities + "erased/customers/0", "");
            if (restarts)
            {
                server.Kill();
                server.Start();
            }

            await WaitAsync(25);
            long replyCleared = (await client.Kv.PutAsync(Entities + "reply/1", "")).Header.Revision;
            await WaitAsync(30);
            Assert.True(server.Core.View.CompactRevision < stored);
            await WaitAsync(10);
            long recent = (await client.Kv.PutAsync(Bob, "")).Header.Revision;
            await WaitAsync(200);

            Assert.InRange(server.Core.View.CompactRevision, replyCleared, recent - 1);
        });

    private Task WaitAsync(int seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _time);

    private SimServer Start() =>
        new(_time, new SimDisk(), change: setting => setting with { ErasureCompaction = new ErasureCompaction() });
}
