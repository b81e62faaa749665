using System.Text.Json.Nodes;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: <c>ao</c> operates a jobs service that has only the Web package.
/// Method: the tool as a process, and the service with its etcd in this process.
/// </summary>
/// <remarks>Runs alone, because its orchestrator's instruments would show in the metrics of other nodes.</remarks>
[Collection(nameof(Telemetry.NodeTelemetryTests))]
public sealed class WebServiceTests
{
    [Fact]
    public async Task The_tool_asks_the_service_for_its_status_and_pauses_and_lists_its_jobs()
    {
        string[] urls = [.. FreePorts.Take(2).Select(port => $"http://127.0.0.1:{port}")];
        (string etcd, string address) = (urls[0], urls[1]);
        await using EmbeddedEtcd server = await StartEtcdAsync(etcd);
        await using WebApplication service = await StartServiceAsync(etcd, address);
        IJobs<string> jobs = service.Services.GetRequiredService<IJobs<string>>();
        await jobs.PutAsync("acme", "");
        await RealTime.UntilAsync(async () => await jobs.GetStatusAsync("acme") is { State: JobState.Running });

        string status = await RunAsync(etcd, "status", "-o", "json");
        await RunAsync(etcd, "job", "pause", "tenants", "acme", "--wait", "--yes");
        string list = await RunAsync(etcd, "job", "list", "-o", "plain");

        // Only the service's HTTP API tells the id of its process.
        Assert.Equal(Environment.ProcessId, (int?)JsonNode.Parse(status)![0]!["processId"]);
        Assert.Matches(@"acme\s+paused", list);
        await service.StopAsync();
    }

    [Fact]
    public async Task The_tool_cancels_the_reminder_of_an_entity_and_deletes_it()
    {
        string[] urls = [.. FreePorts.Take(2).Select(port => $"http://127.0.0.1:{port}")];
        await using EmbeddedEtcd server = await StartEtcdAsync(urls[0]);
        await using WebApplication service = await StartServiceAsync(urls[0], urls[1]);
        IEntities<string> notes = service.Services.GetRequiredService<IEntities<string>>();
        await notes.CallAsync("a/b", "hello");

        await RunAsync(urls[0], "inbox", "cancel", "notes/a/b", "again", "--yes");
        JsonNode shown = JsonNode.Parse(await RunAsync(urls[0], "entity", "show", "notes/a/b", "-o", "json"))!;
        await RunAsync(urls[0], "entity", "delete", "notes", "a/b", "--yes");

        Assert.Equal(("\"hello\"", 0), ((string?)shown["state"], (int?)shown["reminders"]));
        Assert.Null(await notes.GetStateAsync("a/b"));
        await service.StopAsync();
    }

    private static Task<EmbeddedEtcd> StartEtcdAsync(string url)
    {
        var options = new EtcdServerOptions { Durability = Durability.None };
        options.ListenClientUrls.Clear();
        options.ListenClientUrls.Add(EtcdEndpoint.Parse(url));
        return EmbeddedEtcd.StartAsync(options);
    }

    private static async Task<WebApplication> StartServiceAsync(string etcd, string address)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddActorOrchestratorWeb().AddActorOrchestrator("app", o =>
        {
            o.Advanced.Address = address;
            o.AddEntities<Note, string>("notes", notes => notes.Partitions = 1);
            o.UseEtcd(etcd).AddJobs<string, string>("tenants", job => Task.Delay(
                Timeout.InfiniteTimeSpan, new EtcdClientOptions().Time, job.Stopping));
        });
        WebApplication app = builder.Build();
        app.Urls.Add(address);
        app.MapActorOrchestratorWeb();
        await app.StartAsync();
        return app;
    }

    private static async Task<string> RunAsync(string etcd, params string[] words)
    {
        await using var ao = ToolProcess.Start(
            Path.Combine(AppContext.BaseDirectory, "ao"),
            [.. words, "--endpoints", etcd, "--root", "/app/", "--timeout", "60s"]);
        await ao.EndAsync($"ao {words[0]}");
        Assert.True(ao.ExitCode is 0, ao.Output);
        return ao.Output;
    }

    private sealed class Note : EntityActor<string>
    {
        public Note()
            : base("") => Command<string>(text => Schedule("again", State = text, Time.GetUtcNow().AddDays(1)));
    }
}
