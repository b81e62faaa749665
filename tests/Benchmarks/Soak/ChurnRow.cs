using System.Globalization;
using System.Net;
using System.Net.Sockets;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using Benchmarks.Etcd;

namespace Benchmarks.Soak;

/// <summary>Three processes whose jobs come and go and get messages, beside a node with a task and a feed.</summary>
internal sealed class ChurnRow(string folder) : IAsyncDisposable
{
    private const int ReadingsPerPart = 5;

    private static readonly TimeSpan MaxStartup = TimeSpan.FromMinutes(2);

    private readonly List<SoakProcess> _members = [];
    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        SslOptions =
        {
            CertificateChainPolicy = ClusterSecret.Find().Read().Clients.CreatePolicy(),
            ClientCertificates = [ClusterSecret.Find().Read().Clients.Client],
        },
    });

    private readonly int _nodePort = FreePorts(1)[0];
    private EtcdProcess? _realEtcd;
    private LocalServer? _database;
    private SoakProcess? _node;
    private string _endpoints = "";
    private long _writes;

    /// <summary>Whether the run is long enough for the members' history to reach its limit early on.</summary>
    public bool JudgesMemory { get; init; }

    /// <param name="isRealEtcd">False lets the three processes carry the store.</param>
    /// <param name="parts">How many samples there are.</param>
    /// <param name="partLength">How long each takes.</param>
    public async IAsyncEnumerable<Sample> RunAsync(bool isRealEtcd, int parts, TimeSpan partLength)
    {
        await StartMembersAsync(isRealEtcd);
        await StartTaskAndFeedAsync();
        await using var etcd = EtcdClient.Connect(_endpoints);
        for (int part = 1; part <= parts; part++)
        {
            // What is under way comes and goes. What has leaked stays, so it shows in the lowest of several readings.
            List<Reading> readings = [];
            long cycles = _members.Sum(member => member.Last.Cycles);
            for (int i = 0; i < ReadingsPerPart; i++)
            {
                await WriteRowsAsync(partLength / ReadingsPerPart);
                readings.AddRange(await MeasureAsync(etcd));
            }

            if (_members.Sum(member => member.Last.Cycles) == cycles && part > 1)
            {
                throw new InvalidOperationException($"No job has come and gone. A log ends:\n{_members[0].Log}");
            }

            IEnumerable<Reading> lowest =
                readings.GroupBy(one => one.Name, StringComparer.Ordinal).Select(all => all.MinBy(one => one.Value)!);
            yield return new Sample([.. lowest]);
        }

        await AoAsync("task wait t --caught-up");
        await AoAsync("status");
    }

    public async ValueTask DisposeAsync()
    {
        _node?.Dispose();
        _members.ForEach(member => member.Dispose());
        _realEtcd?.Dispose();
        _http.Dispose();
        if (_database is not null)
        {
            await _database.DisposeAsync();
        }
    }

    // Each with the free port below it, which a member takes for its clients.
    private static int[] FreePorts(int count)
    {
        List<TcpListener> held = [];
        List<int> ports = [];
        while (ports.Count < count)
        {
            int port = Random.Shared.Next(5_000, 10_000);
            try
            {
                foreach (int one in new[] { port, port - 1 })
                {
                    held.Add(new TcpListener(IPAddress.Loopback, one));
                    held[^1].Start();
                }

                ports.Add(port);
            }
            catch (SocketException taken) when (taken.SocketErrorCode is SocketError.AddressAlreadyInUse)
            {
                // Another pair is tried.
            }
        }

        held.ForEach(listener => listener.Dispose());
        return [.. ports];
    }

    private async Task StartMembersAsync(bool isRealEtcd)
    {
        string[] settings;
        if (isRealEtcd)
        {
            _realEtcd = await EtcdProcess.StartAsync();
            _endpoints = $"{_realEtcd.Endpoint}";
            settings = [$"ConnectionStrings:etcd={_endpoints}", "ActorOrchestrator:shop:CompactionInterval=1m"];
        }
        else
        {
            int[] ports = FreePorts(3);
            _endpoints = string.Join(',', ports.Select(port => $"https://127.0.0.1:{port - 1}"));
            IEnumerable<string> members = ports.Select((port, i) => $"m{i}=https://127.0.0.1:{port}");
            settings = [$"EmbeddedEtcd:InitialCluster={string.Join(',', members)}"];
        }

        _members.AddRange(Enumerable.Range(0, 3).Select(i => SoakProcess.Member(
            [.. settings, "churn=on", $"EmbeddedEtcd:Name=m{i}", $"EmbeddedEtcd:DataDir={folder}/m{i}"])));
        using var patience = new CancellationTokenSource(MaxStartup);
        while (_members.Exists(member => member.Last.Cycles == 0))
        {
            await Task.Delay(100, patience.Token);
        }
    }

    private async Task StartTaskAndFeedAsync()
    {
        _database =
            await LocalServer.StartAsync(ServerKind.MariaDb, TimeProvider.System, ["--binlog-row-metadata=FULL"]);
        await _database.ExecuteAsync("CREATE DATABASE shop; CREATE TABLE shop.t (id INT PRIMARY KEY, n BIGINT)");
        _node = SoakProcess.Ao(
            "node", "--name=n", "--with=dm,cdc", $"--endpoints={_endpoints}", $"--listen=127.0.0.1:{_nodePort}",
            $"--data={folder}/node");
        string login = $"user: {_database.User}, password: '{_database.Password}'";
        string server = $"{{ host: {_database.Host}, port: {_database.Port}, {login} }}";
        await File.WriteAllTextAsync($"{folder}/password", _database.Password);
        await AoAsync("source add --wait", $"source-id: east\nfrom: {server}");
        await AoAsync("task start --wait", $$"""
            name: t
            task-mode: all
            target-database: {{server}}
            mysql-instances: [{ source-id: east, block-allow-list: shop, route-rules: [copy] }]
            block-allow-list: { shop: { do-dbs: [shop] } }
            routes: { copy: { schema-pattern: shop, target-schema: copy } }
            """);
        await AoAsync("feed apply --yes --wait", $$"""
            name: f
            source: { type: mysql, hosts: ["{{_database.Host}}:{{_database.Port}}"], user: {{_database.User}},
              password: "${file:{{folder}}/password}" }
            tables: [shop.*]
            sink: { type: file, folder: "{{folder}}/feed" }
            """);
    }

    private async Task AoAsync(string command, string? file = null)
    {
        string path = $"{folder}/command.yaml";
        await File.WriteAllTextAsync(path, file);
        string[] files = file is null ? [] : [path];
        using var ao = SoakProcess.Ao([.. command.Split(' '), .. files, $"--endpoints={_endpoints}", "--timeout=90s"]);
        await ao.SucceedAsync();
    }

    private async Task WriteRowsAsync(TimeSpan length)
    {
        for (var over = Task.Delay(length); !over.IsCompleted; await Task.WhenAny(over, Task.Delay(100)))
        {
            await _database!.ExecuteAsync($"REPLACE shop.t VALUES ({++_writes % 100}, {_writes})");
        }
    }

    private async Task<Reading[]> MeasureAsync(EtcdClient etcd)
    {
        var all = KeyRange.Prefix("/");
        RangeResponse keys =
            await etcd.Kv.RangeAsync(new RangeRequest { Key = all.Key, RangeEnd = all.End, CountOnly = true });
        double watches = 0;
        foreach (string endpoint in _endpoints.Split(','))
        {
            watches += (await SeriesAsync(endpoint)).Select(line => line.Split(' '))
                .Where(words => words[0] is "etcd_debugging_mvcc_watcher_total")
                .Select(words => double.Parse(words[1], CultureInfo.InvariantCulture)).Single();
        }

        SoakProcess[] processes = [.. _members, _node!];
        int seriesOfNode = (await SeriesAsync($"http://127.0.0.1:{_nodePort}")).Length;
        return
        [
            new("jobs removed", _members.Sum(member => member.Last.Cycles)),
            new("keys", keys.Count, Slack: 100),
            new("leases", (await etcd.Lease.LeasesAsync()).Leases.Count, Slack: 2),
            new("watches", watches, Slack: 10),
            new("threads", processes.Sum(process => process.Threads), Slack: 20),
            new("series", seriesOfNode + _members.Sum(member => member.Last.Series), Slack: 10),
            new("store MB", (await etcd.Maintenance.StatusAsync()).DbSize / 1e6),
            new("memory MB", processes.Sum(process => process.Megabytes), Slack: JudgesMemory ? 20 : null),
        ];
    }

    private async Task<string[]> SeriesAsync(string server)
    {
        string metrics = await _http.GetStringAsync(new Uri($"{server}/metrics"));
        return [.. metrics.Split('\n').Where(line => line is [not '#', ..])];
    }
}
