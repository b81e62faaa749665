using System.Text.Json.Nodes;
using ActorOrchestrator.Entities;
using ActorOrchestrator.Entities.States;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorOrchestrator.Cli.Tests.Nodes;

/// <summary>
/// Goal: an export is whole or fails, and an import neither invents values nor skips a line silently.
/// Method: the commands in this process, against a host on an etcd in memory.
/// </summary>
public sealed class EntityMoveTests : IAsyncLifetime
{
    private const string States = "/app/__ao__/jobs/entity/state/";

    private readonly string _file = Path.GetTempFileName();
    private IHost _host = null!;
    private EtcdClient _etcd = null!;

    private IEntities<Wallet> Wallets => _host.Services.GetRequiredService<IEntities<Wallet>>();

    private IEntities<Shop> Shops => _host.Services.GetRequiredService<IEntities<Shop>>();

    private JobClient Jobs => new(_etcd, KeyPrefix.Of("/app/"));

    public async Task InitializeAsync()
    {
        HostApplicationBuilder builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddInMemoryEtcd();
        builder.Services.AddActorOrchestrator("app", o => o.UseEmbeddedEtcd()
            .AddEntities<WalletActor, Wallet>("wallets", wallets => wallets.Partitions = 1)
            .AddEntities<ShopActor, Shop>("shops", shops => shops.Partitions = 1));
        _host = builder.Build();
        await _host.StartAsync();
        _etcd = Connect();
        await Wallets.CallAsync("ann", 1L);
        await Shops.CallAsync("paris", "EUR");
    }

    public async Task DisposeAsync()
    {
        await _etcd.DisposeAsync();
        await _host.StopAsync();
        _host.Dispose();
        File.Delete(_file);
    }

    [Fact]
    public async Task An_export_refuses_to_leave_out_reminders_dead_letters_and_commands_in_flight()
    {
        await Wallets.CallAsync("ann", TimeSpan.FromDays(1));
        await Wallets.EnqueueAsync("bob", "never works");
        await Shops.EnqueueAsync("paris", 0);
        await RealTime.UntilAsync(async () => (await Wallets.GetInboxAsync("bob")).DeadLetters == 1);

        string refusal = await RunAsync(1, "export", "wallets");

        Assert.Matches(
            "(?s)^AO-JOB-0349.*1 reminder of wallets; 1 dead letter of wallets; 1 waiting command of shops", refusal);
        string states = await RunAsync(0, "export", "wallets", "--states-only");
        Assert.Equal("""{"id":"ann","version":1,"state":{"cents":1}}""", states);
    }

    [Fact]
    public async Task A_slow_reader_gets_the_export_of_one_moment_despite_a_compaction()
    {
        await Task.WhenAll(Enumerable.Range(100, 200).Select(id => Wallets.CallAsync($"{id}", 0L)));
        var export = new ExportClient(Jobs, new EntityStoreClient(Jobs.Inboxes, "wallets"));
        string lines = "";

        await foreach (ByteString part in export.ExportAsync(isStatesOnly: true, default))
        {
            lines += part.ToStringUtf8();
            await Wallets.CallAsync("ann", 1L);
            await _etcd.Kv.CompactAsync(await Jobs.ReadRevisionAsync(default));
        }

        Assert.Equal(201, lines.Count('\n'));
        Assert.EndsWith("""{"cents":1}}""" + "\n", lines, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_first_line_that_the_host_refuses_is_named_and_nothing_is_imported()
    {
        foreach (string state in (string[])["""{"cents":"abc"}""", "{}", """{"cents":9,"step":"Paid"}"""])
        {
            string refusal = await ImportAsync(
                1, "wallets", [Line("a", """{"cents":5}"""), Line("b", state), Line("c", state)]);

            Assert.Matches("(?s)Line 2: .*Nothing was imported", refusal);
            Assert.Equal("ann", Assert.Single(await Wallets.ListPageAsync(10)));
        }
    }

    [Fact]
    public async Task A_type_with_upgrades_needs_the_version_of_a_line_and_gets_what_its_codec_writes()
    {
        string refusal = await ImportAsync(1, "shops", [Line("boston", """{"currency":"USD"}""")]);
        string[] lines =
        [
            """{"id":"boston","version":2,"state":{ "currency": "USD" }}""",
            """{"id":"rome","version":1,"state":{}}""",
        ];
        await ImportAsync(0, "shops", lines);

        Assert.Contains("Add \"version\":2", refusal, StringComparison.Ordinal);
        Assert.Equal("""v2 {"currency":"USD"}""", await StoredAsync("shops/boston"));
        Assert.Equal("""v2 {"currency":"EUR"}""", await StoredAsync("shops/rome"));
    }

    [Fact]
    public async Task An_export_of_the_previous_release_is_imported_whole_as_exported()
    {
        await ImportAsync(0, "shops", [Line("rome", "{}")], "--as-exported");
        await ImportAsync(0, "wallets", [Line("bob", """{"cents":5,"newer":1}""")], "--as-exported");

        Assert.Equal(new Shop("EUR"), await Shops.GetStateAsync("rome"));
        Assert.Equal("""{"cents":5,"newer":1}""", await StoredAsync("wallets/bob"));
    }

    [Fact]
    public async Task An_entity_with_another_state_is_named_and_one_with_the_same_state_is_no_error()
    {
        string[] lines = [Line("bob", """{"cents":5}"""), Line("cy", """{"cents":7}""")];

        string conflict = await ImportAsync(1, "wallets", [Line("ann", """{"cents":9000}"""), lines[0]]);
        string repeated = await ImportAsync(0, "wallets", lines, "-o", "json");

        Assert.Matches("(?s)AO-CLI-9134.*their lines: ann[.]", conflict);
        Assert.Equal(new Wallet(1), await Wallets.GetStateAsync("ann"));
        JsonNode counts = JsonNode.Parse(repeated)!;
        Assert.Equal((1, 1), ((int)counts["imported"]!, (int)counts["skipped"]!));
    }

    [Fact]
    public async Task The_order_of_the_previous_tool_still_stores_its_state()
    {
        EntityCallClient calls = ((EntityClient<Wallet>)Wallets).Calls;

        Assert.True(await calls.OrderAsync(
            EntityOrders.Of("wallets", "bob", EntityOrders.Import, """{"cents":5}"""), default));

        Assert.Equal(new Wallet(5), await Wallets.GetStateAsync("bob"));
    }

    private static string Line(string id, string state) => $$"""{"id":"{{id}}","state":{{state}}}""";

    private EtcdClient Connect() =>
        new(TestClient.Options("http://here"), _host.Services.GetRequiredService<EmbeddedEtcd>().OpenTransport());

    private async Task<string> StoredAsync(string entity) =>
        (await _etcd.Kv.GetAsync(States + entity))!.Value.ToStringUtf8()[2..];

    private async Task<string> ImportAsync(int exit, string kind, string[] lines, params string[] flags)
    {
        await File.WriteAllLinesAsync(_file, lines);
        return await RunAsync(exit, ["import", kind, _file, "--yes", .. flags]);
    }

    /// <returns>All that it has written, with one blank for each run of white space.</returns>
    private async Task<string> RunAsync(int exit, params string[] words)
    {
        await using var output = new StringWriter();
        var shell = new Shell
        {
            Out = output,
            Error = output,
            In = Stream.Null,
            Time = RealTime.Clock,
            Connect = _ => Connect(),
        };
        int code = await Ao.RunAsync(["entity", .. words, "--root", "/app/"], shell, CancellationToken.None);
        Assert.True(code == exit, output.ToString());
        return string.Join(' ', output.ToString().Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
    }

    private sealed record Wallet(long Cents);

    private sealed record Expire : IEntityCommand<Wallet>;

    private sealed record Shop(string Currency) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades => [new(2, shop => shop["currency"] = "EUR")];
    }

    private sealed class WalletActor : EntityActor<Wallet>
    {
        public WalletActor()
            : base(new Wallet(0))
        {
            Command<long>(cents => State = new Wallet(State.Cents + cents));
            Command<TimeSpan>(delay => Remind("expiry", new Expire(), Time.GetUtcNow() + delay));
            On<Expire>(_ => Delete());
            Command<string>(Refuse);
        }

        private static void Refuse(string reason) => throw new PermanentFailureException(reason);
    }

    private sealed class ShopActor : EntityActor<Shop>
    {
        public ShopActor()
            : base(new Shop(""))
        {
            Command<string>(currency => State = new Shop(currency));
            Command<int>(Fail);
        }

        private static void Fail(int number) => throw new TimeoutException($"{number} keeps waiting.");
    }
}
