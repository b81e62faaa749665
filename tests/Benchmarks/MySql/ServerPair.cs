using ActorOrchestrator.Cli.LocalServers;
using Benchmarks.Core;

namespace Benchmarks.MySql;

/// <summary>A source with the table shop.orders, and a target that logs what it gets, also as a replica.</summary>
internal sealed class ServerPair(LocalServer source, LocalServer target) : IAsyncDisposable
{
    /// <summary>The source's log, from before the table was created.</summary>
    public const string Log = "binlog.000001";

    private const string Sum =
        "SELECT CONCAT(COUNT(*),' ',SUM(CRC32(CONCAT_WS('|',id,customer,name,amount,created,note)))) FROM shop.orders";

    public LocalServer Source => source;

    public LocalServer Target => target;

    public static async Task<ServerPair> StartAsync()
    {
        string[] flags = ["--innodb-buffer-pool-size=512M", "--innodb-log-file-size=256M", "--log-slave-updates"];
        var pair = new ServerPair(
            await LocalServer.StartAsync(ServerKind.MariaDb, TimeProvider.System, flags),
            await LocalServer.StartAsync(ServerKind.MariaDb, TimeProvider.System, flags));
        await pair.Source.ExecuteAsync(
            "RESET MASTER;CREATE DATABASE shop;CREATE TABLE shop.orders (id BIGINT PRIMARY KEY, customer INT, "
            + "name VARCHAR(40), amount DECIMAL(10,2), created DATETIME, note TEXT, KEY (customer))");
        return pair;
    }

    /// <summary>Adds rows in transactions of a size.</summary>
    public Task InsertAsync(int first, int rows, int size) => RunAsync(rows / size, at =>
        "INSERT INTO orders SELECT id,CRC32(id)%10000,CONCAT('name of ',id),id%99991/100,"
        + $"'2024-01-01'+INTERVAL id SECOND,MD5(id) FROM (SELECT seq+{first + (at * size)} id FROM seq_1_to_{size}) s");

    /// <summary>Updates four fifths of the rows and deletes the others, in transactions of a size.</summary>
    /// <returns>How many changes that is.</returns>
    public async Task<int> ChangeAsync(int rows, int size)
    {
        await RunAsync(rows / size, at => (at % 5 is 4 ? "DELETE FROM orders" : "UPDATE orders SET amount=amount+1")
            + $" WHERE id BETWEEN {(at * size) + 1} AND {(at + 1) * size}");
        return rows;
    }

    /// <summary>Rows a second of something that fills the empty target. The result has to equal the source.</summary>
    public async Task<double> RateAsync(int rows, Func<Task> fill)
    {
        await target.ExecuteAsync(
            "STOP SLAVE;RESET SLAVE ALL;DROP DATABASE IF EXISTS shop;DROP DATABASE IF EXISTS dm_meta;RESET MASTER");
        double rate = await Rounds.RateAsync(rows, fill);
        string?[] sums = await Task.WhenAll(source.ScalarAsync(Sum), target.ScalarAsync(Sum));
        return string.Equals(sums[0], sums[1], StringComparison.Ordinal)
            ? rate
            : throw new InvalidOperationException($"The source has {sums[0]}, but the target has {sums[1]}.");
    }

    public async ValueTask DisposeAsync()
    {
        await target.DisposeAsync();
        await source.DisposeAsync();
    }

    private async Task RunAsync(int count, Func<int, string> statement)
    {
        foreach (string[] some in Enumerable.Range(0, count).Select(statement).Chunk(200))
        {
            await source.ExecuteAsync($"USE shop;{string.Join(';', some)}");
        }
    }
}
