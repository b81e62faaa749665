using System.Diagnostics;
using ActorOrchestrator.Cli.LocalServers;
using Benchmarks.Core;

namespace Benchmarks.MySql;

/// <summary>A source with the table shop.orders, and a target that logs what it gets, also as a replica.</summary>
internal sealed class ServerPair(LocalServer source, LocalServer target) : IAsyncDisposable
{
    /// <summary>The source's log, from before the table was created.</summary>
    public const string Log = "binlog.000001";

    public const string Schema = "CREATE DATABASE shop;CREATE TABLE shop.orders (id BIGINT PRIMARY KEY, customer INT, "
        + "name VARCHAR(40), amount DECIMAL(10,2), created DATETIME, note TEXT, KEY (customer))";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(4);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(10);

    public LocalServer Source => source;

    public LocalServer Target => target;

    public bool IsMariaDb => source.Kind is ServerKind.MariaDb;

    /// <summary>Gives the emptied target what the source had when its log began.</summary>
    public Func<LocalServer, Task> Prepare { get; set; } = _ => Task.CompletedTask;

    public string ResetLog => IsMariaDb ? "RESET MASTER" : "RESET BINARY LOGS AND GTIDS";

    public static async Task<ServerPair> StartAsync(ServerKind kind = ServerKind.MariaDb)
    {
        var pair = new ServerPair(await StartServerAsync(kind), await StartServerAsync(kind));
        await pair.Source.ExecuteAsync($"{pair.ResetLog};{Schema}");
        return pair;
    }

    public static Task<LocalServer> StartServerAsync(ServerKind kind)
    {
        string[] flags =
        [
            "--innodb-buffer-pool-size=512M", "--log-slave-updates", "--max-allowed-packet=256M",
            kind is ServerKind.MariaDb ? "--innodb-log-file-size=256M" : "--innodb-redo-log-capacity=256M",
        ];
        return LocalServer.StartAsync(kind, TimeProvider.System, flags);
    }

    /// <summary>The server, as a task or source file names it.</summary>
    public static string Login(LocalServer server) =>
        $"{{ host: {server.Host}, port: {server.Port}, user: {server.User}, password: '{server.Password}' }}";

    public static async Task UntilAsync(string what, Func<Task<bool>> condition)
    {
        long began = Stopwatch.GetTimestamp();
        while (!await condition())
        {
            if (Stopwatch.GetElapsedTime(began) > Patience)
            {
                throw new TimeoutException($"Gave up waiting until {what}.");
            }

            await Task.Delay(PollInterval);
        }
    }

    /// <summary>Adds rows in transactions of a size.</summary>
    public Task InsertAsync(int first, int rows, int size) => RunAsync(rows / size, at =>
        "INSERT INTO orders SELECT id,CRC32(id)%10000,CONCAT('name of ',id),id%99991/100,"
        + $"'2024-01-01'+INTERVAL id SECOND,MD5(id) FROM (SELECT seq+{first + (at * size)} id FROM {Numbers(size)}) s");

    /// <summary>Updates four fifths of the rows and deletes the others, in transactions of a size.</summary>
    /// <returns>How many changes that is.</returns>
    public async Task<int> ChangeAsync(int rows, int size, int first = 0)
    {
        await RunAsync(rows / size, at => (at % 5 is 4 ? "DELETE FROM orders" : "UPDATE orders SET amount=amount+1")
            + $" WHERE id BETWEEN {first + (at * size) + 1} AND {first + ((at + 1) * size)}");
        return rows;
    }

    /// <summary>Rows a second of something that fills the empty target. The result has to equal the source.</summary>
    public Task<double> RateAsync(int rows, Func<Task> fill) => CheckedAsync(() => Rounds.RateAsync(rows, fill));

    /// <summary>The same for something that measures itself.</summary>
    public async Task<double> CheckedAsync(Func<Task<double>> fill)
    {
        await target.ExecuteAsync(
            $"STOP REPLICA;RESET REPLICA ALL;DROP DATABASE IF EXISTS shop;DROP DATABASE IF EXISTS dm_meta;{ResetLog}");
        await Prepare(target);
        double figure = await fill();
        string[] sums = await Task.WhenAll(SumsAsync(source), SumsAsync(target));
        return string.Equals(sums[0], sums[1], StringComparison.Ordinal)
            ? figure
            : throw new InvalidOperationException($"The source has {sums[0]}, but the target has {sums[1]}.");
    }

    public async ValueTask DisposeAsync()
    {
        await target.DisposeAsync();
        await source.DisposeAsync();
    }

    public async Task RunAsync(int count, Func<int, string> statement)
    {
        foreach (string[] some in Enumerable.Range(0, count).Select(statement).Chunk(200))
        {
            await source.ExecuteAsync($"USE shop;{string.Join(';', some)}");
        }
    }

    private static async Task<string> SumsAsync(LocalServer server)
    {
        IReadOnlyList<string?[]> tables = await server.QueryAsync(
            "SELECT TABLE_NAME,COUNT(*) FROM information_schema.STATISTICS WHERE TABLE_SCHEMA='shop' "
            + "GROUP BY 1 ORDER BY 1");
        IReadOnlyList<string?[]> sums =
            await server.QueryAsync($"CHECKSUM TABLE {string.Join(',', tables.Select(table => $"shop.{table[0]}"))}");
        return string.Join(", ", tables.Zip(sums, (table, sum) => $"{sum[0]} with {table[1]} keys and sum {sum[1]}"));
    }

    private string Numbers(int count) => IsMariaDb
        ? $"seq_1_to_{count}"
        : $"(WITH RECURSIVE n(seq) AS (SELECT 1 UNION ALL SELECT seq+1 FROM n WHERE seq<{count}) SELECT * FROM n) n";
}
