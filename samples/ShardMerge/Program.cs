using ActorOrchestrator;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;
using ShardMerge;

// A whole migration in one process: store, master and worker. See README.md for what to type next.
string folder = Path.GetFullPath(args is [var given, ..] ? given : "shard-merge");
var workload = new ShardWorkload();
workload.WriteFiles(folder);
foreach (SourceLog log in workload.Logs)
{
    ShardWorkload.Append(folder, log, .., TimeProvider.System.GetUtcNow());
}

HostApplicationBuilder builder = Host.CreateApplicationBuilder();
builder.Logging.SetMinimumLevel(LogLevel.Warning);
builder.Services.AddEmbeddedEtcd(Path.Combine(folder, "store"));
builder.Services.AddActorOrchestrator("migration", o => o
    .UseEmbeddedEtcd()
    .AddMigrationMaster()
    .AddMigrationWorker(new MigrationWorkerOptions("one", Path.Combine(folder, "worker")) { Capacity = 3 }));

// Metrics, traces and logs go to the collector that this variable names. Without it nothing is sent.
if (builder.Configuration["OTEL_EXPORTER_OTLP_ENDPOINT"] is { Length: > 0 })
{
    builder.Services.AddOpenTelemetry()
        .WithMetrics(metrics => metrics.AddMeter("ActorOrchestrator"))
        .WithTracing(traces => traces.AddSource("ActorOrchestrator"))
        .UseOtlpExporter();
}

using IHost host = builder.Build();
await host.StartAsync();

string address = host.Services.GetRequiredService<EmbeddedEtcd>().Address!.ToString();
await using var etcd = EtcdClient.Connect(address);
var cluster = new MigrationClient(etcd);
foreach (SourceLog log in workload.Logs)
{
    var source = new SourceConfig(log.Id) { From = new Upstream(Path.Combine(folder, "events", log.Id)) };
    Console.WriteLine(await cluster.AskAsync(new MigrationCommand.AddSource(source)) switch
    {
        MigrationReply.Accepted => $"Added {log.Id}.",
        MigrationReply.Refused refused => refused.Message,
        var other => throw new InvalidOperationException($"Unexpected reply {other}."),
    });
}

Console.WriteLine($"Now type: ao task start {folder}/task-orders.yaml --wait --endpoints {address}");
await host.WaitForShutdownAsync();
