using Google.Protobuf;

namespace ActorOrchestrator.Interop.Tests.Snapshots;

/// <summary>A store with one of everything that a snapshot has to carry, and what a client sees of it.</summary>
internal static class MovedStore
{
    public const long Lease = 7;

    /// <summary>Fills a store, and enables authentication.</summary>
    public static async Task FillAsync(ServerProcess server)
    {
        await using EtcdClient etcd = Connect(server);
        await etcd.Lease.GrantAsync(new() { ID = Lease, TTL = 3_600 });
        await PutManyAsync(etcd, 2_000, 500);
        await etcd.Kv.PutAsync(new PutRequest { Key = Bytes("/leased"), Lease = Lease });
        await etcd.Kv.PutAsync("/large", new string('x', 300_000));
        long deleted = (await etcd.Kv.DeleteAsync(KeyRange.Prefix("/many/1/"))).Header.Revision;
        await PutManyAsync(etcd, 300, 10);
        await etcd.Kv.DeleteAsync(KeyRange.Prefix("/many/2/"));
        await etcd.Kv.CompactAsync(new CompactionRequest { Revision = deleted, Physical = true });

        await etcd.Auth.RoleAddAsync(new() { Name = "reader" });
        await etcd.Auth.RoleGrantPermissionAsync(new() { Name = "reader", Perm = new() { Key = Bytes("/large") } });
        await etcd.Auth.UserAddAsync(new() { Name = "ann", Password = "ann's" });
        await etcd.Auth.UserGrantRoleAsync(new() { User = "ann", Role = "reader" });
        await etcd.Auth.UserAddAsync(new() { Name = "root", Password = "root's" });
        await etcd.Auth.UserGrantRoleAsync(new() { User = "root", Role = "root" });
        await etcd.Auth.EnableAsync(new());
    }

    /// <summary>The hashes at the last revision and the one before, the lease, users and roles.</summary>
    public static async Task<string[]> DescribeAsync(ServerProcess server)
    {
        await using EtcdClient etcd = Connect(server, "root");
        RangeResponse all = await etcd.Kv.GetAsync(KeyRange.Prefix("/many/"));
        HashKVResponse now = await etcd.Maintenance.HashKvAsync();
        HashKVResponse before = await etcd.Maintenance.HashKvAsync(now.Header.Revision - 1);
        LeaseTimeToLiveResponse lease = await etcd.Lease.TimeToLiveAsync(Lease, keys: true);
        return
        [
            $"{all.Count} keys at {now.Header.Revision}, compacted at {now.CompactRevision}",
            $"hash {now.Hash}, and {before.Hash} before",
            $"lease of {lease.GrantedTTL} s with {lease.Keys}",
            $"{(await etcd.Auth.UserListAsync(new())).Users}",
            $"{(await etcd.Auth.UserGetAsync(new() { Name = "ann" })).Roles}",
            $"{(await etcd.Auth.RoleGetAsync(new() { Role = "reader" })).Perm}",
        ];
    }

    /// <summary>Changes nearly every page: etcd deletes most of the old changes when it compacts.</summary>
    public static async Task ChangeAsync(ServerProcess server)
    {
        await using EtcdClient etcd = Connect(server, "root");
        await etcd.Lease.RevokeAsync(Lease);
        await etcd.Kv.DeleteRangeAsync(new() { Key = Bytes("/many/0/"), RangeEnd = Bytes("/many/9/") });
        long last = (await etcd.Kv.PutAsync("/new", "1")).Header.Revision;
        await etcd.Kv.CompactAsync(new CompactionRequest { Revision = last, Physical = true });
        await etcd.Lease.GrantAsync(new() { ID = Lease, TTL = 60 });
        await PutManyAsync(etcd, 200, 10);
    }

    /// <summary>A client; a user's password is the name with <c>'s</c>.</summary>
    public static EtcdClient Connect(ServerProcess server, string? user = null) => new(new EtcdClientOptions
    {
        Endpoints = { server.Endpoint },
        CallDeadline = RealTime.Patience,
        User = user,
        Password = user is null ? null : $"{user}'s",
    });

    // The order of keys is not that of revisions.
    private static async Task PutManyAsync(EtcdClient etcd, int count, int valueBytes)
    {
        foreach (int[] numbers in Enumerable.Range(0, count).Chunk(100))
        {
            IEnumerable<RequestOp> puts = numbers.Select(number => new RequestOp
            {
                RequestPut = new()
                {
                    Key = Bytes($"/many/{number % 10}/{number}"),
                    Value = Bytes(new string('v', valueBytes)),
                },
            });
            await etcd.Kv.TxnAsync(new TxnRequest { Success = { puts } });
        }
    }

    private static ByteString Bytes(string text) => ByteString.CopyFromUtf8(text);
}
