using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Tests.Api.Snapshots;

/// <summary>
/// Goal: who looks once sees what a reactor would see: all keys of a prefix at one revision.
/// Method: an etcd in memory with more keys than a page has.
/// </summary>
public sealed class SnapshotClientTests
{
    private static readonly KeyPrefix Root = KeyPrefix.Of("/a/");
    private readonly ModelEtcd _etcd = new();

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

    private Snapshot Read(Func<IEtcdClient, Task> prepare)
    {
        Snapshot? read = null;
        _etcd.Time.Run(async () =>
        {
            await using IEtcdClient etcd = _etcd.CreateClient("test");
            await prepare(etcd);
            read = await Snapshot.ReadAsync(etcd, Root);
        });
        return read!;
    }
}
