using ActorOrchestrator.Commits;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: an etcd that grows without compaction raises an alert, and tools go by the leader's quota.
/// Method: the model in virtual time, with a status that lacks the quota.
/// </summary>
public sealed class StoreGrowthAlertTests
{
    private static readonly KeyPrefix Root = KeyPrefix.Of("/app/");

    [Theory]
    [InlineData(200_000, false, false, 2)]
    [InlineData(10_000, false, false, 15)]
    [InlineData(10, false, false, null)]
    [InlineData(1_000_000, true, false, 24)]
    [InlineData(1_000_000, true, true, null)]
    public void The_alert_comes_the_sooner_the_faster_the_store_grows_and_ends_with_a_compaction(
        int bytesPerMinute, bool wasCompacted, bool isCompactedRegularly, int? expectedMinute)
    {
        var model = new ModelEtcd(new ModelEtcdOptions { HistoryMax = 0 });
        IEtcdClient etcd = model.CreateClient("tool");
        var quota = new StoreQuota(new EtcdCommitStore(etcd), "/app/quota", StoreUsage.DefaultQuota);
        var history = new HistoryClient(etcd, Root, model.Time);
        Put("/app/quota", $"{64 << 20}");
        Put("/app/other", new string('x', 100_000));

        int? alertedAt = null;
        for (int minute = 0; minute < 40 && alertedAt is null; minute++)
        {
            if (minute == 0 ? wasCompacted : isCompactedRegularly && minute % 10 == 0)
            {
                model.CompactAsAnotherClient();
            }

            alertedAt = HasAlert() ? minute : null;
            Put("/app/value", new string('x', bytesPerMinute));
            model.Time.Advance(TimeSpan.FromMinutes(1));
        }

        Assert.Equal(expectedMinute, alertedAt);
        model.CompactAsAnotherClient();
        model.Time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(HasAlert());

        void Put(string key, string value) => model.Time.Run(() => etcd.Kv.PutAsync(key, value).AsTask());

        bool HasAlert()
        {
            StatusResponse sizes = model.Time.Run(() => etcd.Maintenance.StatusAsync().AsTask());
            sizes.DbSizeQuota = 0;
            var status = new StoreStatus("7", null, "3.5.0", 1, 1, 1, 1, 1, 1, default, [])
            {
                Usage = model.Time.Run(() => quota.UsageOfAsync(sizes).AsTask()),
            };
            var store = new StoreInfo([], [new("a", status, null)]);
            bool isUncompacted = model.Time.Run(() => history.IsUncompactedAsync(store, model.Revision, default));
            store = store with { IsUncompacted = isUncompacted };
            return StoreAlerts.Of(store, isReadable: true, model.Time.GetUtcNow())
                .Any(alert => alert.Text.Contains("--auto-compaction-retention", StringComparison.Ordinal));
        }
    }
}
