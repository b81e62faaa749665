using ActorOrchestrator.Keys;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Tests.Keys.Snapshots;

/// <summary>
/// Goal: who looks once sees what a reactor would see: all keys of a prefix at one revision.
/// Method: an etcd in memory with more keys than a page has.
/// </summary>
public sealed class SnapshotClientTests
{
    private static readonly KeyPrefix Root = KeyPrefix.Of("/a/");
    private ModelEtcd _etcd = new();

    [Fact]
    public void All_keys_of_the_prefix_are_read_however_many_pages_they_fill()
    {
        Snapshot read = Read(async etcd =>
        {
            for (int i = 0; i < 1_001; i++)
            {
                await etcd.Kv.PutAsync($"/a/{i:D4}", $"{i}");
            }

            await etcd.Kv.PutAsync("/ab", "a neighbour");
        });

        Assert.Equal((1_001, 1_003L), (read.Count, read.Revision));
        Assert.Equal("1000", read.Find(EtcdKey.Of("/a/1000"))?.Value.ToStringUtf8());
        Assert.Empty(read.Changes);
    }

    [Fact]
    public void A_key_keeps_its_lease_after_a_put_that_does_not_name_it()
    {
        var key = EtcdKey.Of("/a/k");
        RequestOp[] puts = [TxnParts.Put(key, key.Bytes, lease: 7), TxnParts.Put(key, key.Bytes, 7, hasLease: true)];

        Snapshot after = Read(_ => Task.CompletedTask).After(puts, revision: 2, new ReservedKeys(Root, "own"));

        Assert.Equal(7, after.Find(key)?.LeaseId);
    }

    [Theory]
    [InlineData(null, new long[] { 16, 1_000, 2_000, 4_000 })]
    [InlineData(1_000, new long[] { 1_000, 1_000, 1_000, 1_000 })]
    public void Pages_grow_unless_their_size_is_given(int? size, long[] limits) =>
        Assert.Equal(limits, PageLimits(size is { } keys ? new PagingOptions { PageSize = keys } : null));

    [Fact]
    public void Keys_of_the_orchestrator_are_no_users_keys()
    {
        Snapshot read = Read(async etcd =>
        {
            await etcd.Kv.PutAsync("/a/__ao__/owner/1", "n1");
            await etcd.Kv.PutAsync("/a/held", "\0AO-HOLD\0n1");
            await etcd.Kv.PutAsync("/a/b", "mine");
        });

        Assert.Equal(1, read.Count);
        Assert.Null(read.Find(EtcdKey.Of("/a/held")));
    }

    [Fact]
    public void Reading_again_keeps_what_is_unchanged_and_nothing_else()
    {
        Snapshot earlier = Read(async etcd =>
        {
            await etcd.Kv.PutAsync("/a/kept", "1");
            await etcd.Kv.PutAsync("/a/rewritten", "1");
            await etcd.Kv.PutAsync("/a/deleted", "1");
        });

        Snapshot again = Read(
            async etcd =>
            {
                await etcd.Kv.PutAsync("/a/rewritten", "1");
                await etcd.Kv.DeleteAsync("/a/deleted");
            },
            earlier);

        Assert.Equal(2, again.Count);
        Assert.Same(earlier.Find(EtcdKey.Of("/a/kept")), again.Find(EtcdKey.Of("/a/kept")));
        Assert.Equal(2, again.Find(EtcdKey.Of("/a/rewritten"))?.Version);
    }

    [Fact]
    public void Reading_again_sees_another_value_at_the_same_revision_of_a_store_that_was_replaced()
    {
        Snapshot earlier = Read(async etcd => await etcd.Kv.PutAsync("/a/b", "old"));
        _etcd = new ModelEtcd();

        Snapshot again = Read(async etcd => await etcd.Kv.PutAsync("/a/b", "new"), earlier);

        Assert.Equal((earlier.Revision, "new"), (again.Revision, again.Find(EtcdKey.Of("/a/b"))?.Value.ToStringUtf8()));
    }

    private long[] PageLimits(PagingOptions? paging)
    {
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            foreach (int[] keys in Enumerable.Range(0, 3_100).Chunk(100))
            {
                _etcd.Foreign([.. keys.Select(key => new ForeignWrite($"/a/{key}", ""))]);
            }

            List<RangePage> pages = await etcd.Kv.RangePagesAsync(Root.Range, paging).ToListAsync();
            Assert.Equal(3_100, pages.Sum(page => page.Kvs.Count));
        });
        return [.. _etcd.History.Calls.Select(call => call.Request).OfType<RangeRequest>().Select(page => page.Limit)];
    }

    private Snapshot Read(Func<IEtcdClient, Task> prepare, Snapshot? earlier = null)
    {
        Snapshot? read = null;
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            await prepare(etcd);
            read = await (earlier is null
                ? Snapshot.ReadAsync(etcd, Root)
                : Snapshot.ReadAgainAsync(etcd, Root, earlier, CancellationToken.None));
        });
        return read!;
    }
}
