using ActorOrchestrator.Commits;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Monitoring;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: the login for one prefix learns how full etcd is, also from a release that refuses its status.
/// Method: the recommended etcd, whose alarm root raises.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class RecommendedEtcdSpaceTests
{
    [UnixFact]
    public async Task Senders_and_alerts_see_the_size_and_the_alarm()
    {
        await using EtcdDeployment etcd = await EtcdDeployment.StartRecommendedAsync();
        await using var app = TestClient.Connect(etcd.ConnectionString);
        await using var root = TestClient.Connect(
            etcd.ConnectionString.Replace("User=app", "User=root", StringComparison.Ordinal));
        var alarm = new AlarmRequest { Action = AlarmRequest.Types.AlarmAction.Activate, Alarm = AlarmType.Nospace };
        var patient = new CallOptions { Deadline = RealTime.Patience };
        alarm.MemberID = (await root.Maintenance.StatusAsync(patient)).Header.MemberId;
        await root.Maintenance.AlarmAsync(alarm, patient);
        var client = new StoreStatusClient(app, KeyPrefix.Of("/app/"), RealTime.Clock) { ReservedPath = "r" };

        // The monitor's own deadlines are short, and a busy machine may miss them.
        using var patience = new CancellationTokenSource(RealTime.Patience, RealTime.Clock);
        StoreInfo store = new([], []);
        while (store.Endpoints.Count(one => one.Space is { Usage: not null, Errors: [_] }) < 3)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(200), RealTime.Clock, patience.Token);
            store = await client.ReadAsync(store, patience.Token);
        }

        Assert.InRange((await new EtcdCommitStore(app).StatusAsync()).DbSizeInUse, 1, 1 << 20);
        Assert.True(await new JobListClient(app, new JobKeys("/app/r/")).IsFullAsync(patience.Token));
        Assert.Equal(2L << 30, store.Usage!.QuotaBytes);
        Assert.Contains(StoreAlerts.Of(store, isReadable: true, default), alert => alert.Code is StoreAlerts.FullCode);
    }
}
