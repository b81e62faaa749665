using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Cli.LocalServers;
using ActorOrchestrator.DataMigration;
using Benchmarks.Core;
using Benchmarks.MySql;

namespace Benchmarks.Wide;

/// <summary>A task or a feed of many small tables on an <c>ao node</c>, beside MariaDB's own tools.</summary>
/// <param name="pair">The source, and the server that the peers write to.</param>
/// <param name="tables">The number of tables, which is also that of the ALTERs.</param>
internal sealed class DatabaseCosts(ServerPair pair, CaptureNode node, int tables)
{
    private const string Name = "wide";
    private const int RowsOfTable = 10;

    /// <summary>The backlog has as many transactions as there are tables.</summary>
    private const int TransactionRows = 400;

    private static readonly string Ao =
        Environment.GetEnvironmentVariable("AO_PROGRAM") ?? Path.Combine(AppContext.BaseDirectory, "ao");

    public static IAsyncEnumerable<ItemCost> OfTasksAsync(int tables) => MeasureAsync(tables, own => own.TaskAsync());

    public static IAsyncEnumerable<ItemCost> OfFeedsAsync(int tables) => MeasureAsync(tables, own => own.FeedAsync());

    private static async IAsyncEnumerable<ItemCost> MeasureAsync(
        int tables, Func<DatabaseCosts, IAsyncEnumerable<ItemCost>> measure)
    {
        await using ServerPair pair = await CaptureBenchmarks.StartAsync();
        await pair.InsertAsync(0, RowsOfTable, RowsOfTable);
        await pair.RunAsync(tables, at => $"CREATE TABLE t{at} LIKE orders;INSERT t{at} SELECT * FROM orders");
        await pair.Source.ExecuteAsync($"CREATE TABLE shop.marks (id SERIAL);{pair.ResetLog}");
        string[] flags = ["--with", "dm,cdc", "--data", Path.Combine(pair.Source.Folder, "node")];
        await using CaptureNode node = await CaptureNode.StartAsync(pair.Source, flags);
        await foreach (ItemCost cost in measure(new DatabaseCosts(pair, node, tables)))
        {
            yield return cost;
        }
    }

    private async IAsyncEnumerable<ItemCost> TaskAsync()
    {
        await using LocalServer target = await ServerPair.StartServerAsync(ServerKind.MariaDb);
        string source = await WriteAsync("source", $"source-id: s\nfrom: {ServerPair.Login(pair.Source)}");
        string task = await WriteAsync("task", $$"""
            name: {{Name}}
            task-mode: all
            target-database: {{ServerPair.Login(target)}}
            mysql-instances: [{ source-id: s, block-allow-list: shop }]
            block-allow-list: { shop: { do-dbs: [shop] } }
            """);
        await AoAsync($"source add {source} --wait");
        double dump = await Rounds.MillisecondsAsync(() => Peers.CopyAsync(pair));
        yield return await TablesAsync("ao task check", dump, () => AoAsync($"task check {task}"));

        var client = new MigrationClient(node.Etcd);
        yield return await TablesAsync("ao task start and its copy", dump, async () =>
        {
            await AoAsync($"task start {task} --no-check");
            await client.WaitAsync(Name, TaskGoal.CaughtUp);
        });
        yield return await TablesAsync("ao task verify", dump, () => AoAsync($"task verify {Name} --max-load 100"));
        yield return await TablesAsync(
            "ao task cutover --dry-run", dump, () => AoAsync($"task cutover {Name} --dry-run"));

        IAsyncEnumerable<ItemCost> backlogs = BacklogsAsync(
            "task",
            () => client.AskAsync(new MigrationCommand.SetTaskStage(Name, Stage.Running)),
            async mark => await target.ScalarAsync($"SELECT 1 FROM shop.marks WHERE id={mark}") is not null);
        await foreach (ItemCost cost in backlogs)
        {
            yield return cost;
        }
    }

    private async IAsyncEnumerable<ItemCost> FeedAsync()
    {
        string feed = await WriteAsync("feed", $"name: {Name}\n{node.SourceLine}\n{CaptureBenchmarks.Files(pair)}");
        double dump = await Rounds.MillisecondsAsync(() => Peers.CopyAsync(pair));
        yield return await TablesAsync("ao feed check", dump, () => AoAsync($"feed check {feed}"));

        var client = new FeedClient(node.Etcd);
        yield return await TablesAsync("ao feed apply and its snapshot", dump, async () =>
        {
            await AoAsync($"feed apply {feed}");
            await ServerPair.UntilAsync(
                "the snapshot ends", async () => await client.GetAsync(Name) is { Changes: > 0, Snapshot: null });
        });

        // The status would come up to a second later than the files.
        IEnumerable<string> Marks() =>
            Directory.EnumerateFiles(CaptureBenchmarks.FolderOf(pair), "shop.marks.*").SelectMany(File.ReadLines);
        IAsyncEnumerable<ItemCost> backlogs =
            BacklogsAsync("feed", () => client.ResumeAsync(Name), mark => Task.FromResult(Marks().Count() >= mark));
        await foreach (ItemCost cost in backlogs)
        {
            yield return cost;
        }
    }

    /// <summary>Writes each backlog during a pause. A replica applies it first, and then the node.</summary>
    /// <param name="noun">Task or feed.</param>
    /// <param name="resume">Ends the pause, without the time that <c>ao</c> takes to start.</param>
    /// <param name="hasMark">Whether a row of shop.marks has arrived. Each backlog ends with one.</param>
    private async IAsyncEnumerable<ItemCost> BacklogsAsync(
        string noun, Func<Task> resume, Func<int, Task<bool>> hasMark)
    {
        int rows = tables * TransactionRows;
        (string Item, int Count, Func<Task> Write)[] backlogs =
        [
            ("row", rows, () => pair.InsertAsync(RowsOfTable, rows, TransactionRows)),
            ("ALTER", tables, () => pair.RunAsync(tables, at => $"ALTER TABLE t{at} ADD COLUMN added INT")),
        ];
        await Peers.ReplicateAsync(pair);
        int mark = 0;
        foreach ((string item, int count, Func<Task> write) in backlogs)
        {
            await AoAsync($"{noun} pause {Name} --wait");
            await pair.Target.ExecuteAsync("STOP REPLICA");
            await write();
            await pair.Source.ExecuteAsync($"INSERT shop.marks VALUES ({++mark})");
            double replica = await Rounds.MillisecondsAsync(async () =>
            {
                await pair.Target.ExecuteAsync("START REPLICA");
                await Peers.AwaitReplicaAsync(pair);
            });
            double own = await Rounds.MillisecondsAsync(async () =>
            {
                await resume();
                await ServerPair.UntilAsync($"the {noun} has caught up", () => hasMark(mark));
            });
            string what = $"a {noun} resumes with a backlog, each {item}";
            yield return new(what, "µs", 1e3 * own / count, 1e3 * replica / count, "a replica");
        }
    }

    private async Task<ItemCost> TablesAsync(string what, double dump, Func<Task> work) =>
        new($"{what}, each table", "ms", await Rounds.MillisecondsAsync(work) / tables, dump / tables, "dump and load");

    private async Task<string> WriteAsync(string name, string text)
    {
        string path = Path.Combine(pair.Source.Folder, $"{name}.yaml");
        await File.WriteAllTextAsync(path, text);
        return $"'{path}'";
    }

    /// <summary>Shows the output only if the command fails.</summary>
    private Task AoAsync(string arguments) => Peers.ShellAsync(
        pair,
        $"said=$(BENCH_PASSWORD=$MYSQL_PWD AO_ENDPOINTS={node.Endpoint} '{Ao}' {arguments} "
        + "--yes --timeout 4m 2>&1) || { echo \"$said\" >&2; exit 1; }");
}
