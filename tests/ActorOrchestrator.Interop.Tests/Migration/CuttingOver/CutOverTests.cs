using System.Text.Json.Nodes;
using ActorOrchestrator.Cli;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration.MySql.Verifying;
using ActorOrchestrator.Interop.Tests.Cli;
using MySqlConnector;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>
/// Goal: after a cut-over the target behaves like its source, and the way back works.
/// Method: the built program moves a shop that is in use between real servers, and its node is killed on the way.
/// </summary>
[Collection(Lanes.Work)]
[Trait(Tier.Name, Tier.Slow)]
public sealed class CutOverTests : IAsyncLifetime
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("ao-cutover-");
    private readonly Stack<IAsyncDisposable> _owned = [];
    private ServerProcess _etcd = null!;
    private AoNode _node = null!;
    private LocalServer _source = null!;
    private LocalServer _target = null!;

    public async Task InitializeAsync() => _owned.Push(_etcd = await ServerProcess.StartAsync());

    public async Task DisposeAsync()
    {
        while (_owned.TryPop(out IAsyncDisposable? last))
        {
            await last.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    [Fact]
    public Task A_shop_goes_from_MariaDB_to_MariaDB() => MoveAsync(ServerKind.MariaDb);

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public Task A_shop_goes_from_MySQL_to_MySQL() => MoveAsync(ServerKind.MySql);

    private static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    private async Task MoveAsync(ServerKind kind)
    {
        _owned.Push(_source = await Databases.StartAsync(kind));
        _owned.Push(_target = await Databases.StartAsync(kind));
        await _source.ExecuteAsync(Shop.Schema);
        using var stop = new CancellationTokenSource();
        Task application = Shop.RunAsync(_source, stop.Token);
        try
        {
            await StartUnderKillsAsync();
            await FindAndRepairAsync();
            await CutOverAsync();
        }
        finally
        {
            await stop.CancelAsync();
            await application;
        }

        Assert.Equal(await Shop.ShowAsync(_source), await Shop.ShowAsync(_target));
        if (kind is ServerKind.MySql)
        {
            await _source.ExecuteAsync("SET GLOBAL super_read_only = OFF");
        }

        await _source.ExecuteAsync(Shop.Day);
        await _target.ExecuteAsync($"SET sql_log_bin = 0; {Shop.Day}");
        Assert.Equal(await Shop.ShowAsync(_source), await Shop.ShowAsync(_target));
        await GoBackAsync();
        await ContinueVerifyAsync();
    }

    private async Task StartUnderKillsAsync()
    {
        await StartNodeAsync();
        await AoAsync($"source add {await FileAsync("s.yaml", $"source-id: east\nfrom: {Login(_source)}")} --wait");
        string task = $$"""
            name: shop
            task-mode: all
            target-database: {{Login(_target)}}
            mysql-instances: [{ source-id: east, block-allow-list: shop }]
            block-allow-list: { shop: { do-dbs: [shop] } }
            """;
        await AoAsync($"task start {await FileAsync("t.yaml", task)}");
        for (int kills = 0; kills < 2; kills++)
        {
            await _node.Process.KillAsync();
            await StartNodeAsync();
            await AoAsync("task wait shop --caught-up");
        }
    }

    private async Task FindAndRepairAsync()
    {
        await _source.ExecuteAsync("INSERT shop.customers VALUES (-1, 'still', 0)");
        await AoAsync("task wait shop --caught-up");
        await _target.ExecuteAsync("UPDATE shop.customers SET name = 'wrong' WHERE id = -1");

        string found = await AoAsync("task verify shop --values", ExitCodes.Differs);

        Assert.Contains("id=-1 differs: name='still12' (target: 'wrong')", found, StringComparison.Ordinal);
        JsonNode status = JsonNode.Parse(await AoAsync("dm status -o json", ExitCodes.Unhealthy))!;
        Assert.Equal("`shop`.`customers`", (string?)status[0]!["verify"]!["differing"]![0]);
        await ShownElsewhereAsync();
        Assert.Contains(
            "--repair", await AoAsync("task cutover shop --dry-run", ExitCodes.Failed), StringComparison.Ordinal);
        await AoAsync("task verify shop shop.customers --repair --yes");

        // A cascade that is missing is not simply added: it may have left rows behind.
        await _target.ExecuteAsync("ALTER TABLE shop.items DROP FOREIGN KEY items_ibfk_1");
        Assert.Contains(
            "The target lacks CONSTRAINT", await AoAsync("task cutover shop --yes --set-read-only", ExitCodes.Failed),
            StringComparison.Ordinal);
        await _target.ExecuteAsync("USE shop; SET foreign_key_checks = 0; "
            + "ALTER TABLE items ADD FOREIGN KEY (`order`) REFERENCES orders (id) ON DELETE CASCADE");
        await AoAsync("task verify shop shop.items --repair --yes");
        await AoAsync("dm status");
    }

    private async Task ShownElsewhereAsync()
    {
        using HttpClient http = SecretFile.SignedInClient();
        http.BaseAddress = new Uri(_node.Member.Address);
        Assert.Matches(
            @"actororchestrator_dm_verify_differing\{.*task=""shop"".*\} 1",
            await http.GetStringAsync(new Uri("metrics", UriKind.Relative)));
        await RealTime.UntilAsync(async () => (await http.GetStringAsync(new Uri("api/v1/tasks", UriKind.Relative)))
            .Contains("\"result\":\"differs\"", StringComparison.Ordinal));
    }

    private async Task CutOverAsync()
    {
        Assert.Contains("TRIGGER", await AoAsync("task objects shop"), StringComparison.Ordinal);
        await AoAsync("task cutover shop --dry-run");
        Assert.Null(await _target.ScalarAsync("SHOW FULL TABLES FROM shop WHERE Table_type = 'VIEW'"));

        // Nobody sets read_only, so the first run gives up.
        await AoAsync("task cutover shop --yes --timeout 5s", ExitCodes.StillGoing);
        Assert.Null(await _target.ScalarAsync("SHOW TRIGGERS FROM shop"));
        Assert.Contains("is abandoned", await AoAsync("task cutover shop --yes --abandon"), StringComparison.Ordinal);
        Assert.Matches(
            @"task-back\.yaml\n(?s:.*)Point the applications at the target\.\s*\z",
            await AoAsync($"task cutover shop --yes --set-read-only --way-back {_folder.FullName}"));
    }

    private async Task GoBackAsync()
    {
        await _source.ExecuteAsync(
            "USE shop; DROP TRIGGER spend; DROP TRIGGER first; DROP TRIGGER second; DROP TRIGGER gone; "
            + "SET GLOBAL read_only = OFF");
        await _target.ExecuteAsync(Shop.Day);

        await AoAsync("source remove east --yes --wait");
        await AoAsync($"source add {_folder.FullName}/source-back.yaml --wait");
        await AoAsync($"task start {_folder.FullName}/task-back.yaml --wait");
        await AoAsync("task wait shop-back --caught-up");

        Assert.Equal(await Shop.ShowAsync(_target), await Shop.ShowAsync(_source));
        await AoAsync("task verify shop-back");
    }

    /// <summary>Table locks make this independent of the machine's speed: the first one holds the run until it is due
    /// to store its progress, and the second one keeps it from finishing.</summary>
    private async Task ContinueVerifyAsync()
    {
        await _target.ExecuteAsync(string.Concat(Enumerable.Range(1, 3).Select(
            number => $"CREATE TABLE shop.a{number} (id INT PRIMARY KEY); INSERT shop.a{number} VALUES (1);")));
        await AoAsync("task wait shop-back --caught-up");
        await using (MySqlConnection first = await _source.OpenAsync())
        await using (MySqlConnection second = await _source.OpenAsync())
        {
            AtStep.Execute(first, "LOCK TABLES shop.a2 WRITE");
            AtStep.Execute(second, "LOCK TABLES shop.a3 WRITE");
            await using ToolProcess verify = Start("task verify shop-back --max-load 100");
            await RealTime.UntilAsync(() => IsQueryWaitingForAsync("a2"), () => verify.Output);
            await RealTime.DelayAsync(VerifyJob.StoreInterval + TimeSpan.FromMilliseconds(100));
            AtStep.Execute(first, "UNLOCK TABLES");
            await RealTime.UntilAsync(() => IsQueryWaitingForAsync("a3"), () => verify.Output);
            await verify.KillAsync();
            AtStep.Execute(second, "UNLOCK TABLES");
        }

        await _source.ExecuteAsync("DELETE FROM shop.a1");

        Assert.Contains("Continuing", await AoAsync("task verify shop-back"), StringComparison.Ordinal);
        await AoAsync("task verify shop-back", ExitCodes.Differs);
    }

    private async Task<bool> IsQueryWaitingForAsync(string table) => await _source.ScalarAsync(
        "SELECT 1 FROM information_schema.PROCESSLIST "
        + $"WHERE STATE = 'Waiting for table metadata lock' AND INFO LIKE '%`{table}`%'") is not null;

    private async Task StartNodeAsync()
    {
        _node = await AoNode.StartAsync(
            new EtcdAddress(_etcd.Endpoint), "a",
            ImmutableDictionary<string, string>.Empty.Add("ACTORORCHESTRATOR__MIGRATION__SESSIONTTL", "4s"),
            "--data", _folder.FullName, "--dashboard");
        _owned.Push(_node);
    }

    private async Task<string> FileAsync(string name, string text)
    {
        string path = Path.Combine(_folder.FullName, name);
        await File.WriteAllTextAsync(path, text);
        return path;
    }

    private async Task<string> AoAsync(string words, int exit = ExitCodes.Done)
    {
        await using ToolProcess ao = Start(words);
        await ao.EndAsync($"the end of ao {words}");
        Assert.True(ao.ExitCode == exit, $"ao {words}: {ao.ExitCode}\n{ao.Output}");
        return ao.Output;
    }

    private ToolProcess Start(string words)
    {
        return ToolProcess.Start(
            AoNode.Ao, [.. words.Split(' '), "--endpoints", $"{_etcd.Endpoint}"],
            ImmutableDictionary<string, string>.Empty.Add("SOURCE_PASSWORD", _source.Password)
                .Add("TARGET_PASSWORD", _target.Password));
    }
}
