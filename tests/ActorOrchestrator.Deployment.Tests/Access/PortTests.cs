using System.Text.RegularExpressions;
using ActorOrchestrator.Deployment.Tests.Outages;

namespace ActorOrchestrator.Deployment.Tests.Access;

/// <summary>
/// Goal: on no port of a documented set-up can a stranger read more than health and metrics.
/// Method: each set-up runs as processes on loopback. The kernel lists their ports, and a stranger asks all of them.
/// </summary>
public sealed partial class PortTests : IAsyncLifetime
{
    private const string Monitoring = "health metrics";

    private readonly string _folder = Directory.CreateTempSubdirectory("ao-ports-").FullName;
    private readonly SecretFile _secret = new();
    private readonly List<ToolProcess> _processes = [];

    [GeneratedRegex(@"https://[\d.:]+\d")]
    private static partial Regex Endpoint { get; }

    public Task InitializeAsync() => File.Exists("/proc/net/tcp")
        ? Task.CompletedTask
        : throw new MissingPrerequisiteException("The ports of a process are read from Linux's /proc.");

    public async Task DisposeAsync()
    {
        foreach (ToolProcess process in _processes)
        {
            await process.DisposeAsync();
        }

        _secret.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task The_stranger_does_read_a_server_that_was_given_http_URLs()
    {
        ToolProcess[] members = await StartMembersAsync("http");

        Assert.Equal([Monitoring, $"{Monitoring} keys", "members"], await Stranger.SurveyAsync(members[0].Id));
    }

    [Fact]
    public async Task Members_nodes_and_dashboards_of_a_cluster_give_away_nothing_but_etcdctl_gets_in_by_the_export()
    {
        ToolProcess[] members = await StartMembersAsync("https");
        string endpoint = Endpoint.Match(await ReadyAsync(members[0])).Value;
        string[] common = ["--endpoints", endpoint, "--secret-key-file", _secret.Path];
        ToolProcess node = Start(Site.Ao, ["node", "--with", "dm,cdc", "--dashboard", "--data", _folder, .. common]);
        ToolProcess dashboard = Start(Site.Ao, ["dashboard", "--listen", "127.0.0.1:0", .. common]);
        await node.LineAsync(line => line.Contains("Ready at", StringComparison.Ordinal), "a session");
        await dashboard.LineAsync(line => line.Contains("#token=", StringComparison.Ordinal), "a link");

        Assert.Equal([Monitoring, "nothing", "nothing"], await Stranger.SurveyAsync(members[0].Id));
        Assert.Equal([Monitoring], await Stranger.SurveyAsync(node.Id));
        Assert.Equal(["nothing"], await Stranger.SurveyAsync(dashboard.Id));
        Assert.DoesNotContain(_secret.Token, node.Output, StringComparison.Ordinal);

        await Start(Site.Ao, ["secret", "export", _folder, .. common]).EndAsync("the export");
        ToolProcess etcdctl = Start("etcdctl",
        [
            "--endpoints", endpoint, "--cacert", $"{_folder}/ca.crt", "--cert", $"{_folder}/client.crt",
            "--key", $"{_folder}/client.key", "--command-timeout=60s", "--dial-timeout=60s", "put", "a", "b",
        ]);
        await etcdctl.EndAsync("the put");
        Assert.Equal("OK", etcdctl.Output);
    }

    [Fact]
    public async Task The_demo_gives_away_nothing_and_its_user_needs_no_set_up()
    {
        // Without a terminal, the demo would run once and exit.
        string demo = $"stty rows 40 cols 120; exec '{Site.Ao}' dev --with jobs --nodes 1";
        ToolProcess dev = Start("env", ["-C", _folder, "script", "-qec", demo, "/dev/null"]);
        await dev.LineAsync(line => line.Contains("#token=", StringComparison.Ordinal), "a link");
        await RealTime.UntilAsync(async () =>
        {
            ToolProcess status = Start("env", ["-C", _folder, Site.Ao, "status", "--root", "/demo/"]);
            await status.EndAsync("the status");
            return status.ExitCode is 0;
        });

        string[][] surveys = await Task.WhenAll(FamilyOf(dev.Id).Select(Stranger.SurveyAsync));

        Assert.Equal([Monitoring, "nothing", "nothing"], surveys.SelectMany(one => one).Order(StringComparer.Ordinal));
        Assert.True(
            OperatingSystem.IsWindows() || File.GetUnixFileMode($"{_folder}/.config/ao/secret.key")
                is (UnixFileMode.UserRead | UnixFileMode.UserWrite));
        await dev.AnswerAsync("q");
        await dev.EndAsync("the end of the demo");
    }

    [Fact]
    public async Task A_service_with_a_private_store_and_the_dashboard_gives_away_nothing()
    {
        ToolProcess service = StartSample("Dashboard", "--urls=http://127.0.0.1:0");
        await service.LineAsync(line => line.Contains("Now listening", StringComparison.Ordinal), "its page");

        Assert.Equal(["nothing", "nothing"], await Stranger.SurveyAsync(service.Id));
    }

    [Fact]
    public async Task Replicas_that_host_the_store_give_away_nothing()
    {
        ImmutableArray<int> free = FreePorts.Take(16);
        int peer = free.First(port => free.Contains(port - 1));
        ToolProcess[] replicas =
        [
            .. Enumerable.Range(0, 2).Select(i => StartSample(
                "FirstJobs", $"--EmbeddedEtcd:DataDir=r{i}", $"--EmbeddedEtcd:Name=r{i}",
                $"--EmbeddedEtcd:InitialCluster=r0=https://127.0.0.1:{peer},r1=https://127.0.0.2:{peer}",
                $"--AO_SECRET_KEY_FILE={_secret.Path}")),
        ];
        await Task.WhenAny(replicas.Select(
            replica => replica.LineAsync(line => line.Contains("starts at row", StringComparison.Ordinal), "a job")))
            .Unwrap();

        Assert.Equal(["nothing", "nothing"], await Stranger.SurveyAsync(replicas[0].Id));
    }

    private static IEnumerable<int> FamilyOf(int process) => Directory.GetDirectories($"/proc/{process}/task")
        .SelectMany(thread => File.ReadAllText($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries))
        .SelectMany(child => FamilyOf(int.Parse(child, provider: null))).Append(process);

    private static Task<string> ReadyAsync(ToolProcess server) =>
        server.LineAsync(line => line.Contains("ready to serve", StringComparison.Ordinal), "a ready store");

    private async Task<ToolProcess[]> StartMembersAsync(string scheme)
    {
        ImmutableArray<int> ports = FreePorts.Take(2);
        string cluster = $"m0={scheme}://127.0.0.1:{ports[0]},m1={scheme}://127.0.0.1:{ports[1]}";
        ToolProcess[] members =
        [
            .. Enumerable.Range(0, 2).Select(i => Start(Site.Ao,
            [
                "etcd", $"--name=m{i}", $"--data-dir={_folder}/m{i}", $"--initial-cluster={cluster}",
                $"--listen-client-urls={scheme}://127.0.0.1:0", "--listen-metrics-urls=http://127.0.0.1:0",
                $"--secret-key-file={_secret.Path}",
            ])),
        ];
        await Task.WhenAll(members.Select(ReadyAsync));
        return members;
    }

    private ToolProcess StartSample(string name, params string[] words) =>
        Start("env", ["-C", _folder, "dotnet", Path.Combine(AppContext.BaseDirectory, $"{name}.dll"), .. words]);

    // Each is a user who has never run anything before.
    private ToolProcess Start(string program, string[] words)
    {
        var variables = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["XDG_CONFIG_HOME"] = $"{_folder}/.config",
            ["ETCDCTL_API"] = "3",
        };
        _processes.Add(ToolProcess.Start(program, words, variables));
        return _processes[^1];
    }
}
