using ActorOrchestrator.EtcdServer.Auth;
using ActorOrchestrator.EtcdServer.Bolt;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Snapshots;
using ActorOrchestrator.EtcdServer.Tests.Peers;
using ActorOrchestrator.EtcdServer.Tests.Servers;
using ActorOrchestrator.EtcdServer.Tests.Storage;
using ActorOrchestrator.Raft;
using ActorOrchestrator.Testing.Virtual;
using static ActorOrchestrator.EtcdServer.Tests.Bolt.BoltFiles;

namespace ActorOrchestrator.EtcdServer.Tests.Snapshots;

/// <summary>
/// Goal: a backup has every write that was acknowledged before it began, at whichever member, and its reader cannot
/// hurt that member.
/// Method: whole servers in virtual time; what they stream is read as a restore would.
/// </summary>
public sealed class BackupTests
{
    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public void A_thousand_backups_under_a_hundred_writers_have_every_acknowledged_write()
    {
        var cluster = new SimCluster(snapshotCount: 500);
        cluster.Time.Run(async () =>
        {
            await cluster.SettleAsync();
            long[] acknowledged = new long[100];
            bool isOver = false;
            Task[] writers = [.. Enumerable.Range(0, acknowledged.Length).Select(WriteAsync)];

            for (int round = 1; round <= 1_000; round++)
            {
                await cluster.WaitAsync(0.001 * cluster.Random.Next(3));
                IEtcdClient client = cluster.Members[round % 3].Client;
                long[] before = [.. acknowledged];
                byte[] file = await SaveAsync(client);

                long[] saved = new long[before.Length];
                foreach (Record record in new EtcdDatabase(Read(file)).Changes(default))
                {
                    saved[record.KeySpan[0]] = record.Main;
                }

                Assert.DoesNotContain(saved.Zip(before), writer => writer.First < writer.Second);
                if (round % 25 == 0)
                {
                    await client.Kv.CompactAsync(new() { Revision = acknowledged.Max() });
                }
            }

            isOver = true;
            await Task.WhenAll(writers);
            Assert.DoesNotContain(0, acknowledged);

            async Task WriteAsync(int writer)
            {
                while (!isOver)
                {
                    await cluster.WaitAsync(0.001 * cluster.Random.Next(200));
                    var put = new PutRequest { Key = Google.Protobuf.ByteString.CopyFrom((byte)writer) };
                    acknowledged[writer] = (await cluster.Members[writer % 3].Client.Kv.PutAsync(put)).Header.Revision;
                }
            }
        });
    }

    [Fact]
    public void A_follower_that_cannot_catch_up_with_its_leader_gives_no_backup() =>
        SimCluster.Run(async (cluster, leader, follower, _) =>
        {
            cluster.Drops = (_, to, frame) =>
                to == follower.Id && frame is PeerFrame.Consensus { Message.Kind: MessageKind.Append };
            await leader.Client.Kv.PutAsync("a", "1");

            EtcdException refused = await Assert.ThrowsAnyAsync<EtcdException>(() => SaveAsync(follower.Client));

            Assert.Equal(EtcdErrorTexts.RequestTimedOut.Text, refused.Text);
        });

    [Fact]
    public void A_backup_waits_for_an_election() => SimCluster.Run(async (cluster, leader, follower, _) =>
    {
        cluster.Cut(leader, follower);
        long revision = (await leader.Client.Kv.PutAsync("a", "1")).Header.Revision;
        leader.CutPower();

        byte[] file = await SaveAsync(follower.Client);

        Assert.Equal((revision, false), (Check(file).Revision, BackupBucket.IsUnconfirmed(Read(file))));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_last_member_gives_what_it_has_and_says_so(bool hasLed) =>
        SimCluster.Run(async (cluster, leader, follower, other) =>
        {
            long revision = (await leader.Client.Kv.PutAsync("a", "1")).Header.Revision;
            await cluster.SettleAsync();
            other.CutPower();
            (hasLed ? follower : leader).CutPower();

            byte[] file = await SaveAsync((hasLed ? leader : follower).Client);

            Assert.Equal((revision, true), (Check(file).Revision, BackupBucket.IsUnconfirmed(Read(file))));
        });

    [Fact]
    public void A_learner_gives_a_backup_also_as_the_last() => SimCluster.Run(async (cluster, leader, _, _) =>
    {
        await cluster.WaitAsync(6);
        MemberAddResponse added =
            await leader.Client.Cluster.MemberAddAsync(new() { PeerURLs = { "http://n4:2380" }, IsLearner = true });
        SimMember learner = cluster.Join(added.Member.ID);
        await cluster.UntilAsync(() => learner.Core.Standing is Standing.Learner);
        long revision = (await leader.Client.Kv.PutAsync("a", "1")).Header.Revision;

        byte[] file = await SaveAsync(learner.Client);
        cluster.Isolate(learner);
        byte[] last = await SaveAsync(learner.Client);

        Assert.Equal((revision, false), (Check(file).Revision, BackupBucket.IsUnconfirmed(Read(file))));
        Assert.Equal((revision, true), (Check(last).Revision, BackupBucket.IsUnconfirmed(Read(last))));
    });

    [Fact]
    public async Task A_backup_is_taken_from_another_member_if_one_is_not_reached()
    {
        await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync();
        string endpoints = $"https://127.0.0.1:{FreePorts.Take(1)[0]},{server.Address}";

        // Each client begins with a random endpoint.
        for (int i = 0; i < 10; i++)
        {
            await using var client = TestClient.Connect(endpoints);
            Assert.NotEmpty(await client.Maintenance.SnapshotAsync().ToListAsync());
        }
    }

    [Fact]
    public void A_backup_needs_no_disk_and_counts_down_its_bytes() => OnLargeStore(async (server, disk, client) =>
    {
        int calls = disk.Calls;

        List<SnapshotResponse> parts = await client.Maintenance.SnapshotAsync().ToListAsync();

        long remaining = parts[..^1].Sum(part => part.Blob.Length);
        Assert.All(parts[..^1], part => Assert.Equal(remaining -= part.Blob.Length, (long)part.RemainingBytes));
        Assert.All(parts, part => Assert.Equal("3.6.0", part.Version));
        Assert.Equal(calls, disk.Calls);
    });

    [Fact]
    public void A_slow_reader_holds_up_no_compaction_and_gets_the_history_of_its_call() =>
        OnLargeStore(async (server, _, client) =>
        {
            byte[] expected = await SaveAsync(client);
            await using IAsyncEnumerator<SnapshotResponse> slow = await BeginAsync(client);

            long deleted = (await client.Kv.DeleteAsync("key")).Header.Revision;
            await client.Kv.CompactAsync(new() { Revision = deleted, Physical = true });
            using var file = new MemoryStream();
            do
            {
                slow.Current.Blob.WriteTo(file);
                await Task.Delay(TimeSpan.FromSeconds(1), server.Time);
            }
            while (await slow.MoveNextAsync());

            Assert.InRange(server.Core.View.SizeBytes, 0, 1_000);
            Assert.Equal(expected[^32..], file.ToArray()[^32..]);
        });

    [Fact]
    public void Stalled_readers_are_few_and_lose_their_places() => OnLargeStore(async (server, _, client) =>
    {
        List<IAsyncEnumerator<SnapshotResponse>> stalled = [];
        while (stalled.Count < 16)
        {
            stalled.Add(await BeginAsync(client));
        }

        EtcdException refused = await Assert.ThrowsAnyAsync<EtcdException>(() => SaveAsync(client));
        await Task.Delay(TimeSpan.FromSeconds(61), server.Time);
        await SaveAsync(client);
        EtcdException ended = await Assert.ThrowsAnyAsync<EtcdException>(async () =>
        {
            while (await stalled[0].MoveNextAsync())
            {
                // What was on its way.
            }
        });

        Assert.Equal(EtcdErrorTexts.TooManyRequests.Text, refused.Text);
        Assert.Contains("not read for a minute", ended.Message, StringComparison.Ordinal);
    });

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void A_backup_restores_all_that_a_snapshot_of_the_member_holds(int seed)
    {
        var time = new VirtualTime();
        time.Run(async () =>
        {
            var server = new SimServer(time, new SimDisk());
            await using IEtcdClient client = server.Connect();
            var random = new Random(seed);
            await client.Lease.GrantAsync(new() { ID = -7, TTL = 3_600 });
            await client.Auth.RoleAddAsync(new() { Name = "reader" });
            await client.Auth.UserAddAsync(new() { Name = "long", Password = new string('x', 73) });
            await client.Auth.UserAddAsync(new() { Name = "none", Options = new() { NoPassword = true } });
            await client.Auth.UserGrantRoleAsync(new() { User = "long", Role = "reader" });
            for (int step = 1; step <= 150; step++)
            {
                string key = $"{random.Next(12)}";
                long revision = random.Next(3) == 0
                    ? (await client.Kv.DeleteAsync(key)).Header.Revision
                    : (await client.Kv.PutAsync(key, $"{step}")).Header.Revision;
                if (step % 60 == 0)
                {
                    await client.Kv.CompactAsync(new() { Revision = revision - seed + 1, Physical = true });
                }
            }

            var checkpoint = new LeaseCheckpointRequest();
            checkpoint.Checkpoints.Add(new LeaseCheckpoint { ID = -7, RemainingTTL = 9 });
            await server.Core.ProposeAsync(new() { LeaseCheckpoint = checkpoint }, AuthCaller.Server);
            StoreContent held = await server.Core.ReadContentAsync(isConfirmed: true);
            var restored = new SimServer(time, Import(await SaveAsync(client)));

            Assert.NotEqual(0, held.Leases.Single().Remaining);
            Assert.Equal(held.Digest(), (await restored.Core.ReadContentAsync(isConfirmed: true)).Digest());
        });
    }

    [Fact]
    public void A_bump_keeps_the_current_keys_and_compacts_all_history()
    {
        StoreContent content = Check(Real("compacting")).Content;
        var time = new VirtualTime();
        time.Run(async () =>
        {
            await using IEtcdClient before = new SimServer(time, Import(content)).Connect();
            await using IEtcdClient bumped = new SimServer(time, Import(content.Bump(1_000))).Connect();

            RangeResponse all = await bumped.Kv.GetAsync(KeyRange.Prefix("/"));
            StoreContent saved = Check(await SaveAsync(bumped)).Content;

            Assert.Equal((await before.Kv.GetAsync(KeyRange.Prefix("/"))).Kvs, all.Kvs);
            Assert.Equal((1_009, 1_009), (saved.Revision, saved.CompactRevision));
            Assert.NotEqual(0, all.Count);
            Assert.Equal(all.Count, saved.Records.Count());
            Assert.Equal(1_010, (await bumped.Kv.PutAsync("/new", "1")).Header.Revision);
        });
    }

    private static async Task<IAsyncEnumerator<SnapshotResponse>> BeginAsync(IEtcdClient client)
    {
        IAsyncEnumerator<SnapshotResponse> parts = client.Maintenance.SnapshotAsync().GetAsyncEnumerator();
        Assert.True(await parts.MoveNextAsync());
        return parts;
    }

    // More than a client takes without reading.
    private static void OnLargeStore(Func<SimServer, SimDisk, IEtcdClient, Task> test)
    {
        (VirtualTime time, SimDisk disk) = (new(), new());
        time.Run(async () =>
        {
            var server = new SimServer(time, disk);
            await using IEtcdClient client = server.Connect();
            for (char letter = 'a'; letter <= 't'; letter++)
            {
                await client.Kv.PutAsync("key", new string(letter, 100_000));
            }

            await test(server, disk, client);
        });
    }
}
