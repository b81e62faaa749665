using ActorOrchestrator.Dashboard.Api;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Dashboard.Tests.Api;

/// <summary>
/// Goal: the status of an entity costs etcd no read that the answer does not need.
/// Method: the calls that a simulated etcd has received.
/// </summary>
public sealed class EntityReadTests
{
    private readonly ModelEtcd _model = new(new ModelEtcdOptions());

    [Fact]
    public void An_entity_with_a_state_takes_one_read_and_its_partition_another() => Run(async (jobs, etcd, keys) =>
    {
        await etcd.PutAsync(keys.Record("ann"), "{}");
        int before = _model.History.Calls.Length;

        (string? state, _, bool exists) = await EntityRoutes.ReadAsync(jobs, "carts", "ann", CancellationToken.None);

        Assert.Equal(("{}", true, 2), (state, exists, _model.History.Calls.Length - before));
    });

    [Fact]
    public void An_entity_without_a_state_exists_if_it_has_a_command() => Run(async (jobs, etcd, keys) =>
    {
        await etcd.PutAsync(keys.Entries(Inboxes.InboxKeys.Commands, "ann").Key.ToStringUtf8() + "1", "{}");

        Assert.True((await EntityRoutes.ReadAsync(jobs, "carts", "ann", CancellationToken.None)).Exists);
        Assert.False((await EntityRoutes.ReadAsync(jobs, "carts", "bob", CancellationToken.None)).Exists);
        await Assert.ThrowsAsync<ApiException>(
            () => EntityRoutes.ReadAsync(jobs, "unknown", "ann", CancellationToken.None));
    });

    private void Run(Func<JobClient, IEtcdKv, EntityKeys, Task> test) => _model.Time.Run(async () =>
    {
        await using IEtcdClient etcd = _model.CreateClient("dashboard");
        var jobs = new JobClient(etcd, KeyPrefix.Of("/shop/"));
        EntityKeys keys = new EntityStoreClient(jobs.Inboxes, "carts").Keys;
        await etcd.Kv.PutAsync(keys.Layout, EntityKeys.LayoutOf(partitions: 2));
        await test(jobs, etcd.Kv, keys);
    });
}
