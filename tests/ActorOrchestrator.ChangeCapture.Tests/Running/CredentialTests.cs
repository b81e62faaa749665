using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Testing.Clusters;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>Goal: a feed of etcd never delivers the cluster's credentials, and still delivers all other keys.</summary>
public sealed class CredentialTests
{
    [Theory]
    [InlineData("/dm/", "/dm/default/work/source/config/east", "/dm/default/progress/orders")]
    [InlineData("/dm/default/", "/dm/default/__ao__/api-token", "/dm/default/__ao__/other")]
    [InlineData("/apps/", "/apps/billing/__ao__/api-token", "/apps/billing/task/api-token")]
    public async Task Credentials_are_skipped_in_the_snapshot_and_in_changes(string prefix, string secret, string other)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(0);
        IEtcdClient etcd = cluster.Etcd.CreateClient("user");
        var feeds = new FeedClient(etcd, time: cluster.Time);
        var consumer = new Consumer();
        await SimulatedCapture.AddAsync(cluster, (_, _, _) => consumer);

        cluster.Time.Run(async () =>
        {
            await Txn.Of(Op.Put(secret, "secret"), Op.Put(other, "1")).CommitAsync(etcd.Kv);
            await feeds.ApplyAsync(FeedOf(prefix));
            await feeds.WaitForSnapshotAsync("wide");
            await Txn.Of(Op.Put(secret, "new secret"), Op.Put(other, "2")).CommitAsync(etcd.Kv);
            await Txn.Of(Op.Delete(secret), Op.Delete(other)).CommitAsync(etcd.Kv);
        });
        cluster.Time.Advance(TimeSpan.FromSeconds(3));

        Assert.Equal(
            [$"Snapshot {other}", $"Update {other}", $"Delete {other}"],
            consumer.Changes.Select(change => $"{change.Kind} {change.Row!["key"]}"));
        FeedView feed = cluster.Time.Run(() => feeds.GetAsync("wide"));
        Assert.Equal(FeedState.Normal, feed.State);
        Assert.StartsWith("AO-CAP-8129", Assert.Single(feed.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/d", true)]
    [InlineData("/dm/default", true)]
    [InlineData("/dm/default/work/", true)]
    [InlineData("/dm/default/task/orders", true)]
    [InlineData("/billing/", true)]
    [InlineData("/dm/default/progress/", false)]
    [InlineData("/shop/", false)]
    public async Task The_check_warns_if_the_prefix_covers_credentials(string prefix, bool warns)
    {
        await using TestCluster cluster = await TestCluster.StartAsync(0);
        IEtcdClient etcd = cluster.Etcd.CreateClient("user");
        cluster.Time.Run(() => etcd.Kv.PutAsync("/billing/__ao__/api-token", "secret").AsTask());
        var probe = new FeedProbe(
            new CaptureScope(new FeedKeys("default"), etcd, cluster.Time), FeedOf(prefix).Resolve(_ => null));

        ImmutableArray<Finding> found = cluster.Time.Run(() => probe.CheckSourceAsync(default));

        Assert.Equal(
            warns ? "AO-CAP-8129 True" : "", string.Concat(found.Select(one => $"{one.Code} {one.IsWarning}")));
    }

    [Theory]
    [InlineData("''")]
    [InlineData("/")]
    [InlineData("/cdc/default/work/feed/")]
    public void A_prefix_that_covers_feed_definitions_is_refused(string prefix) =>
        Assert.Equal("AO-CAP-8100", Assert.Throws<FeedException>(() => FeedOf(prefix)).Code);

    private static FeedDefinition FeedOf(string prefix) =>
        FeedDefinition.Parse($"{{ name: wide, source: {{ type: etcd, prefix: {prefix} }}, sink: {{ type: memory }} }}");
}
