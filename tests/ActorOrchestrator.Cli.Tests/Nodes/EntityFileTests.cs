using System.Text;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: states go through a file unchanged, and a bad file or an existing state loses nothing.
/// Method: ao as a process, against a host with two kinds.
/// </summary>
public sealed class EntityFileTests : IAsyncLifetime
{
    private readonly string _file = Path.GetTempFileName();
    private readonly string _etcd = $"http://127.0.0.1:{FreePorts.Take(1)[0]}";
    private EmbeddedEtcd _server = null!;
    private IHost _host = null!;

    public async Task InitializeAsync()
    {
        var options = new EtcdServerOptions { Durability = Durability.None };
        options.ListenClientUrls.Clear();
        options.ListenClientUrls.Add(EtcdEndpoint.Parse(_etcd));
        _server = await EmbeddedEtcd.StartAsync(options);
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddActorOrchestrator("app", o => o.UseEtcd(_etcd)
            .AddEntities<Note, string>("from", notes => notes.Partitions = 1)
            .AddEntities<Note, string>("to", notes => notes.Partitions = 1));
        _host = builder.Build();
        await _host.StartAsync();
        await Notes("to").CallAsync("a/b", "kept");
    }

    public async Task DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        await _server.DisposeAsync();
        File.Delete(_file);
    }

    [Fact]
    public async Task An_export_is_imported_in_UTF_16_replaces_only_on_request_and_can_be_erased()
    {
        await Notes("from").CallAsync("a/b", "Zoë\n\"Fox\"");
        await Notes("from").CallAsync("large", 200_000);
        string lines = await RunAsync(0, "export", "from");
        await File.WriteAllTextAsync(_file, lines.ReplaceLineEndings("\r\n") + "\r\n", Encoding.Unicode);

        await RunAsync(1, "import", "to", _file, "--yes");
        Assert.Equal("kept", await Notes("to").GetStateAsync("a/b"));
        await RunAsync(0, "import", "to", _file, "--yes", "--replace");
        Assert.Equal(lines, await RunAsync(0, "export", "to"));

        await RunAsync(0, "erase", "to/a/b", "--yes");
        Assert.Equal("large", Assert.Single(await Notes("to").ListPageAsync(10)));
    }

    [Fact]
    public async Task A_bad_line_imports_nothing_and_a_state_of_another_type_is_refused_by_the_host()
    {
        await File.WriteAllLinesAsync(_file, ["""{"id":"a","state":"x"}""", """{"id":"a","state":"y"}"""]);
        Assert.Contains("Line 2", await RunAsync(2, "import", "to", _file, "--yes"), StringComparison.Ordinal);

        await File.WriteAllLinesAsync(_file, ["""{"id":"a","state":{}}"""]);
        Assert.Contains("to/a", await RunAsync(1, "import", "to", _file, "--yes"), StringComparison.Ordinal);

        Assert.Equal("a/b", Assert.Single(await Notes("to").ListPageAsync(10)));
    }

    [Fact]
    public async Task Old_ids_are_forgotten_only_after_a_confirmation()
    {
        await using var etcd = new EtcdClient(TestClient.Options(_etcd), _server.OpenTransport());
        var store = new EntityStoreClient(new JobClient(etcd, KeyPrefix.Of("/app/")).Inboxes, "to");
        var keys = new IdKeys(store.Keys.Inbox.Entities, "to", partition: 0);
        long until = TimeProvider.System.GetUtcNow().AddHours(12).ToUnixTimeSeconds();
        await etcd.Kv.PutAsync(keys.Chunk(until, number: 0), new string('x', 3 * IdHash.Bytes));

        await RunAsync(2, "forget-ids", "to", "--older-than", "6h");
        string preview = await RunAsync(0, "forget-ids", "to", "--older-than", "6h", "--dry-run");
        Assert.Matches("(?s)3 ids.*applied.*kept", preview);
        await RunAsync(0, "forget-ids", "to", "--older-than", "6h", "--yes");

        Assert.Empty((await etcd.Kv.GetAsync(keys.Chunks)).Kvs);
    }

    private IEntities<string> Notes(string kind) => _host.Services.GetRequiredKeyedService<IEntities<string>>(kind);

    private async Task<string> RunAsync(int exit, params string[] words)
    {
        await using var ao = ToolProcess.Start(
            Path.Combine(AppContext.BaseDirectory, "ao"),
            ["entity", .. words, "--endpoints", _etcd, "--root", "/app/", "--timeout", "60s"]);
        await ao.EndAsync($"ao entity {words[0]}");
        Assert.True(ao.ExitCode == exit, ao.Output);
        return ao.Output;
    }

    private sealed class Note : EntityActor<string>
    {
        public Note()
            : base("")
        {
            Command<string>(text => State = text);
            Command<int>(length => State = new string('x', length));
        }
    }
}
