using System.Collections.Concurrent;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.ChangeCapture.Tests.Support;
using ActorOrchestrator.Dashboard;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.EtcdServer;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.ChangeCapture.Tests.Running;

/// <summary>
/// Goal: a capture keeps to its limits for references, and shows no value of one.
/// Method: a host with an etcd, and ends that quote what they were given.
/// </summary>
public sealed class ReferenceTests
{
    private const string Source = "source: { type: etcd, prefix: /a/ }\n";
    private const string Value = "sesame-4711-open";

    [Theory]
    [InlineData(FeedState.Warning)]
    [InlineData(FeedState.Failed)]
    public async Task A_value_that_a_sink_quotes_is_neither_in_the_status_nor_in_the_log(FeedState state)
    {
        using var log = new Lines();
        await using Rig rig = await Rig.StartAsync(null, capture => capture.AddSink("quoting", (_, context) =>
            throw new SinkException($"{context.Options["login"]} is refused.", isFinal: state is FeedState.Failed)));
        rig.Services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        string reference = Rig.Secret(Value);

        await rig.ApplyAsync($"{Source}sink: {{ type: quoting, login: {reference} }}");

        FeedView feed = await rig.UntilAsync(one => one.State == state);
        Assert.Contains($"{reference.Trim('\'')} is refused.", feed.Reason, StringComparison.Ordinal);
        Assert.Contains(log.All, line => line.Contains("is refused.", StringComparison.Ordinal));
        Assert.DoesNotContain(log.All, line => line.Contains(Value, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_unexpected_exception_of_a_check_does_not_quote_a_value()
    {
        await using Rig rig = await Rig.StartAsync(null);
        var feed = FeedDefinition.Parse($"name: f\n{Source}sink: {{ type: quoting, login: '${{env:A}}' }}");
        var scope = new CaptureScope(new FeedKeys("default"), rig.Etcd, RealTime.Clock)
        {
            Sinks = CaptureScope.BuiltIn.Add(
                "quoting", context => throw new InvalidOperationException(context.Options["login"])),
        };

        FeedException failure = await Assert.ThrowsAsync<FeedException>(
            () => new FeedProbe(scope, feed.Resolve(_ => Value)).CheckAsync(default));

        Assert.DoesNotContain(Value, $"{failure}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_confined_capture_fails_a_feed_that_names_another_variable()
    {
        await using Rig rig = await Rig.StartAsync(
            $"{Source}sink: {{ type: memory, login: {Rig.Secret(Value)} }}",
            capture => capture.ConfineReferences(folder: null, "FEED_"));

        FeedView feed = await rig.UntilAsync(one => one.State is FeedState.Failed or FeedState.Normal);

        Assert.Contains("only variables that begin with FEED_", feed.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_capture_refuses_the_data_of_the_etcd_in_its_host()
    {
        DirectoryInfo data = Directory.CreateTempSubdirectory("ao-own-");
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Services.AddEmbeddedEtcd(data.FullName).AddChangeCapture("default", o => o.UseEmbeddedEtcd());
        using (IHost host = builder.Build())
        {
            await host.StartAsync();
            await using var etcd = TestClient.Connect($"{host.Services.GetRequiredService<EtcdAddress>()}");
            var feeds = new FeedClient(etcd);
            string file = Path.Combine(data.FullName, "member", "any");

            await feeds.ApplyAsync(
                FeedDefinition.Parse($"name: f\n{Source}sink: {{ type: http, url: '${{file:{file}}}' }}"));

            await RealTime.UntilAsync(async () => (await feeds.GetAsync("f")).State is FeedState.Failed);
            Assert.Contains("a secret of the node", (await feeds.GetAsync("f")).Reason, StringComparison.Ordinal);
            await host.StopAsync();
        }

        data.Delete(recursive: true);
    }

    [Theory]
    [InlineData("CAPTURE_", null)]
    [InlineData("CAPTURE_", "DASHBOARD_")]
    public async Task A_dashboard_is_confined_like_the_capture_beside_it_unless_it_has_its_own_limits(
        string ofCapture, string? ofDashboard)
    {
        WebApplicationBuilder builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        builder.Services.AddRoutingCore().AddInMemoryEtcd()
            .AddChangeCapture("default", o => o.UseEmbeddedEtcd().ConfineReferences(folder: null, ofCapture))
            .AddActorOrchestratorDashboard(o =>
            {
                o.AllowCommands = true;
                o.ConfineReferences(folder: null, ofDashboard);
            });
        await using WebApplication app = builder.Build();
        app.MapActorOrchestratorDashboard();
        await app.StartAsync();
        using HttpClient http = SecretFile.SignedInClient();
        using var body = new StringContent($"name: f\n{Source}sink: {{ type: http, url: '${{env:URL}}' }}");

        using HttpResponseMessage response =
            await http.PostAsync($"{app.Urls.Single()}/ao/api/v1/changefeeds?dryRun=true", body);
        string answer = await response.Content.ReadAsStringAsync();
        await app.StopAsync();

        Assert.Contains($"begin with {ofDashboard ?? ofCapture}", answer, StringComparison.Ordinal);
    }

    internal sealed class Lines : ILoggerProvider, ILogger
    {
        public ConcurrentQueue<string> All { get; } = new();

        public ILogger CreateLogger(string categoryName) => this;

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter) => All.Enqueue($"{formatter(state, exception)} {exception}");

        public void Dispose()
        {
        }
    }
}
