using ActorOrchestrator.Commits;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Monitoring;
using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Monitoring;

/// <summary>
/// Goal: an operator learns in time that etcd will be full, loses its certificate, or lacks a voter.
/// Method: statuses made by hand, and an embedded etcd.
/// </summary>
public sealed class StoreAlertsTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(57);

    [Theory]
    [InlineData("memberID:7 alarm:NOSPACE ", "AO-ETC-0522")]
    [InlineData("memberID:7 alarm:CORRUPT ", "AO-ETC-0594")]
    [InlineData("etcdserver: no leader", "AO-ETC-0580")]
    [InlineData("something new", null)]
    public void An_error_in_the_status_of_etcd_has_its_code_and_says_what_to_run(string error, string? code)
    {
        Alert alert = Assert.Single(StoreAlerts.Of(StoreOf(used: 1, quota: 100, error), isReadable: true, Now));

        Assert.Equal((Severity.Error, code), (alert.Severity, alert.Code));
        Assert.Contains("`ao ", alert.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(79, 100, null, "")]
    [InlineData(9_000, -1, null, "")]
    [InlineData(80, 100, null, "80% of its quota of 100 MiB. At the current rate it will be full in 5 hours.")]
    [InlineData(1_843, 0, null, "89% of an assumed quota of 2048 MiB.")]
    [InlineData(99, 100, "memberID:7 alarm:NOSPACE ", "etcd is full")]
    public void A_store_that_is_nearly_full_has_one_alert(long used, long quota, string? error, string text)
    {
        StoreInfo store = StoreOf(used, quota, error) with { FullAt = Now.AddHours(5.5) };

        ImmutableArray<Alert> alerts = StoreAlerts.Of(store, isReadable: true, Now);

        Assert.Equal(text is "" ? 0 : 1, alerts.Length);
        Assert.All(alerts, alert => Assert.Contains(text, alert.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void The_forecast_follows_the_growth_of_the_last_hour()
    {
        var growth = new StoreGrowth();
        double? MinutesLeft(int minute, long used) =>
            growth.Forecast(new StoreUsage(used, 10_000, IsAssumed: false), TimeSpan.FromMinutes(minute))?.TotalMinutes;

        Assert.Null(MinutesLeft(0, 1_000));
        Assert.Equal(80, MinutesLeft(10, 2_000)!.Value, precision: 3);
        Assert.Equal(40, MinutesLeft(50, 6_000)!.Value, precision: 3);
        Assert.Null(MinutesLeft(100, 6_000));
        Assert.Null(MinutesLeft(101, 500));
    }

    [Theory]
    [InlineData("a b c", "")]
    [InlineData("a b c learner", "")]
    [InlineData("a b learner", "learner")]
    [InlineData("a learner", "learner")]
    [InlineData("a b ", "2")]
    public void A_member_that_should_vote_and_does_not_has_an_alert(string names, string subject)
    {
        IEnumerable<StoreMember> members = names.Split(' ').Select((name, id) =>
            new StoreMember($"{id}", name, name is "learner" ? StoreRole.Learner : StoreRole.Follower, []));

        ImmutableArray<Alert> alerts = StoreAlerts.Of(new StoreInfo([.. members], []), isReadable: true, Now);

        Assert.Equal(subject, string.Join(' ', alerts.Select(alert => alert.Subject)));
    }

    [Fact]
    public void A_learner_that_has_never_started_is_not_to_be_promoted()
    {
        var store = new StoreInfo([new("1", "a", StoreRole.Leader, []), new("2", "", StoreRole.Learner, [])], []);

        Alert alert = Assert.Single(StoreAlerts.Of(store, isReadable: true, Now));

        Assert.EndsWith("Start it, or remove it.", alert.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public void An_endpoint_that_tells_its_status_only_to_root_is_not_silent(bool isDenied, int alerts) => Assert.Equal(
        alerts, StoreAlerts.Of(new StoreInfo([], [new("a", null, "no") { IsDenied = isDenied }]), true, Now).Length);

    [Fact]
    public async Task The_certificates_of_server_and_client_have_an_alert_from_14_days_before_they_expire()
    {
        DirectoryInfo folder = Directory.CreateTempSubdirectory("ao-alerts-");
        try
        {
            var files = new TlsFiles(folder.FullName);
            var options = new EtcdServerOptions { Tls = new(files.ServerCertificate, files.ServerKey, files.CaFile) };
            options.ListenClientUrls[0] = new EtcdEndpoint("127.0.0.1", 0, Tls: true);
            await using EmbeddedEtcd server = await EmbeddedEtcd.StartAsync(options);
            await using var etcd = TestClient.Connect($"Endpoints={server.Address};CaFile={files.CaFile};"
                + $"CertificateFile={files.ClientCertificate};KeyFile={files.ClientKey}");
            DateTimeOffset now = RealTime.Clock.GetUtcNow();
            ImmutableArray<Alert> AlertsOf(StoreInfo store, int days) =>
                [.. StoreAlerts.Of(store, isReadable: false, now.AddDays(days))];

            StoreInfo store = new([], []);
            await RealTime.UntilAsync(async () =>
            {
                var client = new StoreStatusClient(etcd, KeyPrefix.Of("/a/"), RealTime.Clock) { ReservedPath = "r" };
                store = await client.ReadAsync(store, CancellationToken.None);
                return !AlertsOf(store, days: 0).IsEmpty;
            });

            Assert.Empty(AlertsOf(store, days: -13));
            Assert.Equal(
                [$"Warning {server.Address}", "Warning client certificate"],
                AlertsOf(store, days: -11).Select(alert => $"{alert.Severity} {alert.Subject}"));
            Assert.All(AlertsOf(store, days: 3), alert => Assert.Equal(Severity.Error, alert.Severity));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void Stored_alerts_keep_format_1_and_are_rewritten_only_for_news()
    {
        const string Released =
            """[{"severity":"warning","area":"store","subject":"etcd","text":"","code":"X","since":null}]""";
        var model = new ModelEtcd(new());
        model.Time.Run(async () =>
        {
            await using IEtcdClient etcd = model.CreateClient("test");
            long lease = (await etcd.Lease.GrantAsync(new LeaseGrantRequest { TTL = 600 })).ID;
            await etcd.Kv.PutAsync(new PutRequest
            {
                Key = ByteString.CopyFromUtf8("/a/__ao__/alerts"),
                Value = ByteString.CopyFromUtf8(Released),
                Lease = lease,
            });
            var key = new StoredAlertsClient(etcd, KeyPrefix.Of("/a/"), "__ao__");
            List<bool> wrote = [];
            foreach (int? hours in new int?[] { null, 10, 9, 5 })
            {
                var alert = new Alert(Severity.Warning, Area.Store, "etcd", "secret")
                {
                    Code = "X",
                    Deadline = hours is { } left ? Now.AddHours(left) : null,
                };
                StoredAlertList before = await key.ReadAsync(CancellationToken.None);
                await key.UpdateAsync(before, [alert], lease, Now, CancellationToken.None);
                wrote.Add(model.Revision > before.Revision);
            }

            Assert.Equal([false, true, false, true], wrote);
            Assert.StartsWith(
                Released[..^2], (await etcd.Kv.GetAsync("/a/__ao__/alerts"))!.Value.ToStringUtf8(),
                StringComparison.Ordinal);
        });
    }

    private static StoreInfo StoreOf(long used, long quota, string? error)
    {
        var status = new StoreStatus("7", null, "3.5.0", 1, 1, 1, 1, 1, 1, default, error is null ? [] : [error])
        {
            Usage = StoreUsage.Of(new StatusResponse { DbSize = used << 20, DbSizeQuota = quota << 20 }),
        };
        return new StoreInfo([], [new("a", status, null), new("b", status, null)]);
    }
}
