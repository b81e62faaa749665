using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using Npgsql;

namespace ActorOrchestrator.Deployment.Tests.Shop;

/// <summary>Three replicas of samples/Shop, with their etcd and their PostgreSQL.</summary>
internal sealed class ShopSite(PostgreSqlProcess postgres, DirectoryInfo folder) : IAsyncDisposable
{
    public const int Replicas = 3;

    private readonly ImmutableArray<int> _ports = FreePorts.Take(Replicas + 2);
    private readonly ToolProcess?[] _replicas = new ToolProcess?[Replicas];
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });
    private ToolProcess? _etcd;
    private EtcdClient? _client;
    private int _requests;

    public string Logs => string.Join("\n\n", _replicas.Append(_etcd).Select(process => process?.Output));

    private string Etcd => $"http://127.0.0.1:{_ports[^1]}";

    private EtcdClient Client => _client ??= TestClient.Connect(Etcd);

    public async Task StartEtcdAsync(string data)
    {
        string[] flags =
        [
            "etcd", "--data-dir", PathOf(data), "--listen-client-urls", Etcd, "--advertise-client-urls", Etcd,
            "--listen-peer-urls", $"http://127.0.0.1:{_ports[^2]}",
        ];
        _etcd = ToolProcess.Start(ProgramOf("ao"), flags);
        await using IEtcdWatcher watch = Client.Watch.Open(new(KeyRange.Single("ready")));
        await RealTime.UntilAsync(() => watch.Created.IsCompleted, () => _etcd.Output);
    }

    /// <summary>Kills the replica if it runs, and starts a program in its place.</summary>
    public async Task ReplaceAsync(int replica, string program)
    {
        await KillAsync(_replicas[replica]);
        _replicas[replica] = ToolProcess.Start(
            ProgramOf(program),
            [
                "--urls", UrlOf(replica), "--etcd", Etcd, "--ConnectionStrings:postgres", postgres.ConnectionString,
                "--ActorOrchestrator:shop:SessionTtl", "6s",
            ]);
        await _replicas[replica]!.LineAsync(line => line.Contains("Application started"), $"{program} starts");
    }

    public async Task KillAllAsync()
    {
        await Task.WhenAll(_replicas.Append(_etcd).Select(KillAsync));
        Array.Clear(_replicas);
        _etcd = null;
        if (_client is not null)
        {
            // It would refuse a restored store, which has another id.
            await _client.DisposeAsync();
            _client = null;
        }
    }

    public string PathOf(string file) => Path.Combine(folder.FullName, file);

    public async Task AoAsync(params string[] words)
    {
        await using var ao = ToolProcess.Start(ProgramOf("ao"), [.. words, "--endpoints", Etcd]);
        await ao.EndAsync($"ao {words[0]} {words[1]}");
        Assert.True(ao.ExitCode is 0, $"{ao.Output}\n{Logs}");
    }

    /// <returns>The values by the rest of their keys.</returns>
    public async Task<Dictionary<string, string>> ReadAsync(string prefix)
    {
        var range = KeyRange.Prefix(prefix);
        RangeResponse found = await Client.Kv.RangeAsync(
            new() { Key = range.Key, RangeEnd = range.End }, new() { Deadline = RealTime.Patience });
        return found.Kvs.ToDictionary(
            one => one.Key.ToStringUtf8()[prefix.Length..], one => one.Value.ToStringUtf8(), StringComparer.Ordinal);
    }

    // A state follows the line with its entity's reminders, and a plus sign.
    public async Task<Dictionary<string, JsonElement>> StatesAsync(string kind) =>
        (await ReadAsync($"/shop/__ao__/jobs/entity/state/{kind}/")).ToDictionary(
            one => one.Key, one => JsonElement.Parse(one.Value.Split("\n+", 2)[1]), StringComparer.Ordinal);

    /// <summary>Repeats a request on the next replica until it succeeds, as a client behind a load balancer does.
    /// </summary>
    public async Task<string> SendAsync(HttpMethod method, string path, object? body = null)
    {
        string answer = "";
        await RealTime.UntilAsync(
            async () =>
            {
                string url = UrlOf(Interlocked.Increment(ref _requests) % Replicas) + path;
                using var request = new HttpRequestMessage(method, url) { Content = JsonContent.Create(body) };
                try
                {
                    using HttpResponseMessage response = await _http.SendAsync(request);
                    answer = await response.Content.ReadAsStringAsync();
                    Assert.True(response.StatusCode is not (HttpStatusCode.BadRequest or HttpStatusCode.NotFound), url);
                    return response.IsSuccessStatusCode;
                }
                catch (HttpRequestException)
                {
                    return false; // That replica was killed.
                }
            },
            () => $"{path}: {answer}\n{Logs}");
        return answer;
    }

    /// <returns>The first column as text.</returns>
    public async Task<List<string>> QueryAsync(string sql)
    {
        await using var database = NpgsqlDataSource.Create(postgres.ConnectionString);
        await using NpgsqlDataReader rows = await database.CreateCommand(sql).ExecuteReaderAsync();
        List<string> values = [];
        while (await rows.ReadAsync())
        {
            values.Add($"{rows[0]}");
        }

        return values;
    }

    public async ValueTask DisposeAsync()
    {
        await KillAllAsync();
        _http.Dispose();
        postgres.Dispose();
        folder.Delete(recursive: true);
    }

    private static string ProgramOf(string name) => Path.Combine(AppContext.BaseDirectory, name);

    private static async Task KillAsync(ToolProcess? process)
    {
        if (process is not null)
        {
            await process.KillAsync();
            await process.DisposeAsync();
        }
    }

    private string UrlOf(int replica) => $"http://127.0.0.1:{_ports[replica]}";
}
