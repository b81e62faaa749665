using System.Diagnostics.Metrics;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Commands;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Dashboard.Tests.Hosting;

/// <summary>
/// Goal: a failed job, task or feed degrades every host of its cluster and is exported, without a dashboard or ao.
/// Method: two plain hosts on an embedded etcd, at the defaults. This project references all three products.
/// </summary>
[Trait(Tier.Name, Tier.Slow)]
public sealed class WorkloadContractTests : IAsyncLifetime
{
    private readonly List<IHost> _hosts = [];
    private readonly string _name = $"c{Guid.NewGuid():N}";
    private Store _store = null!;

    public async Task InitializeAsync() => _store = await Store.StartAsync();

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_hosts.Select(host => host.StopAsync()));
        _hosts.ForEach(host => host.Dispose());
        await _store.DisposeAsync();
    }

    [Fact]
    public async Task A_failed_job_has_an_alert_until_it_is_deleted()
    {
        await StartAsync((services, _) => services.AddActorOrchestrator(_name, o => o.UseEtcd(_store.Address)
            .AddJobs<int>("imports", _ => throw new InvalidOperationException("boom"), jobs => jobs.MaxAttempts = 1)));
        IJobs<int> jobs = _hosts[0].Services.GetRequiredService<IJobs<int>>();

        await jobs.PutAsync("a", 1);

        await UntilAlertAsync("job", "imports/a", $"/{_name}/");
        Assert.Contains("1 imports failed", Exported("actororchestrator.jobs"), StringComparer.Ordinal);
        await jobs.DeleteAsync("a");
        await RealTime.UntilAsync(async () => await HealthAsync() is "Healthy ; Healthy ");
        Assert.Empty(Exported("actororchestrator.alerts"));
    }

    [Fact]
    public async Task A_failed_task_has_an_alert()
    {
        await StartAsync((services, member) => services.AddActorOrchestrator(_name, o => o.UseEtcd(_store.Address)
            .AddMigrationMaster().AddMigrationWorker(
                new MigrationWorkerOptions(member, Path.Combine(_store.Folder, member)) { Capacity = 3 })));
        var shards = new Shards(_store.Folder);
        var client = new MigrationClient(_store.Etcd);

        foreach (MigrationCommand command in shards.Create().Append(shards.Merge("orders", "pessimistic")))
        {
            // A task is refused until workers have joined and serve its sources.
            await RealTime.UntilAsync(async () => await client.ReadAsync(default) is var cluster
                && cluster.Sources.All(source => source.State is SourceState.Served));
            Assert.IsType<MigrationReply.Accepted>(await client.AskAsync(command, RealTime.Patience));
        }

        shards.Append("east", ["not an event"]);

        await UntilAlertAsync("task", "orders", "/dm/default/");
    }

    [Fact]
    public async Task A_failed_feed_has_an_alert()
    {
        await StartAsync((services, _) => services.AddChangeCapture(_name, o => o.UseEtcd(_store.Address)
            .AddSink("refusing", (_, _) => throw new SinkException("no", isFinal: true))));

        await new FeedClient(_store.Etcd, _name).ApplyAsync(
            FeedDefinition.Parse("{ name: audit, source: { type: etcd, prefix: /shop/ }, sink: { type: refusing } }"));

        await UntilAlertAsync("changefeed", "audit", $"/cdc/{_name}/");
    }

    private async Task StartAsync(Action<IServiceCollection, string> add)
    {
        foreach (string member in (string[])["a", "b"])
        {
            HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
            add(builder.Services, member);
            builder.Services.AddHealthChecks().AddActorOrchestrator();
            _hosts.Add(builder.Build());
            await _hosts[^1].StartAsync();
        }
    }

    private async Task UntilAlertAsync(string area, string subject, string root)
    {
        string each = $"Degraded error: {area} {subject}. Run `ao status --root {root}`.";
        string found = "";
        await RealTime.UntilAsync(
            async () => (found = await HealthAsync()).Equals($"{each}; {each}", StringComparison.Ordinal), () => found);
        string series = Assert.Single(Exported("actororchestrator.alerts"));
        Assert.StartsWith($"1 error {area} {subject} AO-", series, StringComparison.Ordinal);
    }

    private async Task<string> HealthAsync()
    {
        HealthReport[] reports = await Task.WhenAll(_hosts.Select(host => host.Services
            .GetRequiredService<HealthCheckService>().CheckHealthAsync(check => check.Tags.Count == 0)));
        return string.Join("; ", reports.Select(report => report.Entries[$"actororchestrator-{_name}-alerts"])
            .Select(entry => $"{entry.Status} {entry.Description}"));
    }

    private List<string> Exported(string gauge)
    {
        List<string> series = [];
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name.Equals(gauge, StringComparison.Ordinal)
                && instrument.Meter.Tags?.Any(tag => Equals(tag.Value, _name)) is true)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((_, value, tags, _) =>
            series.Add($"{value} {string.Join(' ', tags.ToArray().Select(tag => tag.Value))}"));
        listener.Start();
        listener.RecordObservableInstruments();
        return series;
    }
}
