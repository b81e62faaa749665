using System.Text.Json;
using ActorOrchestrator.ChangeCapture.Tests.Support;

namespace ActorOrchestrator.ChangeCapture.Tests.Processes;

/// <summary>Goal: processes that die or freeze lose nothing, and send nothing late. Method: <c>ao</c> as people type
/// it, under writers, with a slow web hook that keeps the snapshot going.</summary>
public sealed class KillTests : IAsyncLifetime
{
    private const int Rows = 21_000;

    private static readonly string Ao = Path.Combine(AppContext.BaseDirectory, "ao");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-feed-");
    private readonly Dictionary<string, ToolProcess> _running = [];
    private string _etcd = "";

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Task.WhenAll(_running.Values.Select(process => process.DisposeAsync().AsTask()));
        _folder.Delete(recursive: true);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task Capture_etcd_and_database_are_killed_during_the_snapshot_and_a_frozen_capture_stays_silent()
    {
        await using LocalServer server = await TestServers.StartAsync(FeedServer.Full);
        await Writers.FillAsync(server, "w", Rows);
        await using Receiver hook = await Receiver.StartAsync();
        hook.Answer = async _ =>
        {
            await Task.Delay(100);
            return 204;
        };
        string file = Path.Combine(_folder.FullName, "shop.yaml");
        await File.WriteAllTextAsync(
            file, $"name: shop\n{Rig.Source(server)}tables: [w.t]\nformat: row\n"
            + $"sink: {{ type: http, url: '{hook.Url}', max-changes: 200 }}");
        _etcd = $"http://127.0.0.1:{FreePorts.Take(1)[0]}";
        await using var etcd = TestClient.Connect(_etcd);
        StartEtcd();
        Start("n1", "feed", "run", file, "--name", "n1");
        Start("n2", "node", "--with", "cdc", "--name", "n2");
        Start("n3", "node", "--with", "cdc", "--name", "n3");
        async Task<FeedView> ReachAsync(int rows, string? former = null)
        {
            FeedView? feed = null;
            await RealTime.UntilAsync(
                async () => (feed = (await new FeedClient(etcd).ListAsync()).FirstOrDefault())
                    is { Capture: { } on, Since: not null }
                    && !on.Equals(former, StringComparison.Ordinal) && (feed.Snapshot?.Rows ?? int.MaxValue) >= rows
                        && feed.Changes > 0,
                () => $"{feed}\n{string.Join('\n', _running.Values.Select(one => one.Output))}");
            return feed!;
        }

        await _running["n1"].LineAsync(line => line.Contains("Ready at", StringComparison.Ordinal), "the feed");
        await using (new Writers(server, "w", Rows, pauseMilliseconds: 100))
        {
            string killed = (await ReachAsync(200)).Capture!;
            await _running[killed].KillAsync();
            string frozen = (await ReachAsync(1_000, killed)).Capture!;
            _running[frozen].Signal(Signals.Stop);
            Assert.NotNull((await ReachAsync(4_000, frozen)).Snapshot);
            await _running["etcd"].KillAsync();
            await server.KillAsync();
            StartEtcd();
            await server.RestartAsync();
            await _running["etcd"].LineAsync(line => line.Contains("ready to serve", StringComparison.Ordinal), "etcd");
            await ReachAsync(int.MaxValue, frozen);
            _running[frozen].Signal(Signals.Continue);
            await _running[frozen].LineAsync(line => line.Contains("AO-SES-15", StringComparison.Ordinal), "the loss");
        }

        await server.ExecuteAsync("INSERT w.t VALUES (-1, 0, 0)");
        await RealTime.UntilAsync(() => hook.Requests.Last().Body.Contains("\"a\":-1", StringComparison.Ordinal));
        JsonElement[] all = hook.Entries;
        Assert.Equal(
            await Writers.RowsAsync(server, "w"),
            all.GroupBy(one => $"{one.GetProperty("key")}").Select(key => key.Last().GetProperty("value"))
                .Where(row => row.ValueKind is JsonValueKind.Object)
                .Select(row => string.Join(',', row.EnumerateObject().Select(one => one.Value)))
                    .Order(StringComparer.Ordinal));
        Assert.InRange(all.Where(IsRead).Count(one => $"{one.GetProperty("key")}" is """{"a":0,"b":0}"""), 0, 1);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public async Task The_demo_takes_over_and_its_files_give_the_keys()
    {
        Start("dev", "dev", "--with", "cdc", "--nodes", "2", "--once");

        await _running["dev"].EndAsync("the demo");

        Assert.True(_running["dev"].ExitCode is 0, _running["dev"].Output);
        Assert.Contains("Killing n", _running["dev"].Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("default", false)]
    [InlineData("group", true)]
    public async Task The_group_can_read_the_files_of_ao_if_the_feed_says_so(string readers, bool canRead)
    {
        string folder = Path.Combine(_folder.FullName, "new", "out");
        _etcd = $"http://127.0.0.1:{FreePorts.Take(1)[0]}";
        StartEtcd();
        Start("n1", "node", "--with", "cdc", "--name", "n1");
        await _running["etcd"].LineAsync(line => line.Contains("ready to serve", StringComparison.Ordinal), "etcd");
        await using var etcd = TestClient.Connect(_etcd);
        await etcd.Kv.PutAsync("/s/a", "1");

        await new FeedClient(etcd).ApplyAsync(FeedDefinition.Parse(
            "name: f\nsource: { type: etcd, prefix: /s/ }\n"
            + $"sink: {{ type: file, folder: '{folder}', readers: {readers} }}"));
        await RealTime.UntilAsync(async () => (await new FeedClient(etcd).GetAsync("f")).Changes is 1, () => "None.");

        Assert.All(
            [Path.GetDirectoryName(folder)!, folder, Assert.Single(Directory.GetFiles(folder))],
            path => Assert.True(
                OperatingSystem.IsWindows() || File.GetUnixFileMode(path).HasFlag(UnixFileMode.GroupRead) == canRead));
    }

    private static bool IsRead(JsonElement entry) => $"{entry.GetProperty("headers").GetProperty("op")}" is "r";

    private void StartEtcd() => _running["etcd"] = ToolProcess.Start(
        Ao, ["etcd", "--data-dir", Path.Combine(_folder.FullName, "etcd"), "--listen-client-urls", _etcd]);

    private void Start(string name, params string[] words) =>
        _running[name] = ToolProcess.Start(Ao, _etcd is "" ? words : [.. words, "--endpoints", _etcd]);
}
