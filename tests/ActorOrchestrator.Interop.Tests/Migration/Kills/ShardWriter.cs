using System.Net.Sockets;
using ActorOrchestrator.Cli.LocalServers;
using MySqlConnector;
using static System.FormattableString;

namespace ActorOrchestrator.Interop.Tests.Migration.Kills;

/// <summary>The application of one shard. Its transactions cannot be repeated or reordered without a trace: they move
/// primary keys, swap unique values, and append to a table without a key.</summary>
internal sealed class ShardWriter(LocalServer server, int number, int rows, int alters)
{
    // The writer does not wait for the tasks, which have to catch up with it on a busy machine too.
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(TestRun.IsLong ? 40 : 100);

    private readonly long _first = number * 1_000_000_000L;
    private volatile string _newColumn = "";

    public LocalServer Server => server;

    public string Table { get; } = Invariant($"shard.t_{number}");

    public string Ledger { get; } = Invariant($"shard.ledger_{number}");

    public int Altered { get; private set; }

    public int Transactions { get; private set; }

    /// <summary>Each ALTER names a column or index of its own.</summary>
    public static string NameOf(int alter) => Invariant($"x{alter:000}");

    public Task CreateAsync()
    {
        string columns = string.Concat(Enumerable.Range(0, alters).Where(alter => alter % 4 is 1 or 2)
            .Select(alter => $", {NameOf(alter)} INT DEFAULT 7"));
        return server.ExecuteAsync(Invariant($"""
            CREATE DATABASE IF NOT EXISTS shard;
            CREATE TABLE {Table} (id BIGINT PRIMARY KEY, u BIGINT UNIQUE, n INT NOT NULL DEFAULT 0, note VARCHAR(60),
                raw VARBINARY(16), seen TIMESTAMP(6) NOT NULL DEFAULT NOW(6) ON UPDATE NOW(6){columns});
            CREATE TABLE {Ledger} (shard INT, amount DECIMAL(12,2));
            INSERT INTO {Table} (id, u, note, raw)
                SELECT {_first} + seq, {_first} + seq, CONCAT('größe ', seq), UNHEX(MD5(seq)) FROM shard.seq_1_to_{rows}
            """));
    }

    public async Task AlterAsync()
    {
        string name = NameOf(Altered);
        await server.ExecuteAsync($"ALTER TABLE {Table} " + (Altered % 4) switch
        {
            0 => $"ADD COLUMN {name} INT NOT NULL DEFAULT 5 AFTER u",
            1 => Invariant($"MODIFY COLUMN {name} BIGINT DEFAULT 7, MODIFY COLUMN note VARCHAR({60 + Altered})"),
            2 => $"DROP COLUMN {name}",
            _ => $"ADD INDEX {name} (n)",
        });
        _newColumn = (Altered++ % 4) switch
        {
            0 => $", {name} = {name} + 1",
            1 => $", {name} = {name} + 5000000000, note = REPEAT('x', {59 + Altered})",
            _ => _newColumn,
        };
    }

    public async Task RunAsync(int seed, CancellationToken stop)
    {
        var random = new Random(seed + number);
        long next = _first + rows + 8;
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await using MySqlConnection connection = await server.OpenAsync(CancellationToken.None);
                while (!stop.IsCancellationRequested)
                {
                    await using var command = new MySqlCommand(Transaction(random, next += 4), connection);
                    await command.ExecuteNonQueryAsync(CancellationToken.None);
                    Transactions++;
                    await Task.Delay(Pause, RealTime.Clock, CancellationToken.None);
                }
            }
            catch (Exception lost) when (lost is SocketException or IOException
                or MySqlException { SqlState: not ['4', '2', ..] and not ['2', ..] })
            {
                // The server restarts. Whether the transaction counts does not matter: the upstream is the truth.
                await Task.Delay(TimeSpan.FromMilliseconds(200), RealTime.Clock, CancellationToken.None);
            }
        }
    }

    private string Transaction(Random random, long id)
    {
        long old = random.NextInt64(_first, id - 8);
        return Invariant($"""
            BEGIN;
            INSERT INTO {Table} (id, u, note) VALUES ({id}, {id}, 'it''s 😀'), ({id + 1}, {id + 1}, NULL);
            UPDATE {Table} SET u = NULL WHERE id = {id - 4};
            UPDATE {Table} SET u = {id - 4} WHERE id = {id - 3};
            UPDATE {Table} SET u = {id - 3} WHERE id = {id - 4};
            UPDATE {Table} SET n = n + 1{_newColumn} WHERE id BETWEEN {old} AND {old + (id % 200 is 0 ? 300 : 3)};
            UPDATE {Table} SET id = {id + 2} WHERE id = {old};
            DELETE FROM {Table} WHERE id = {old + 1};
            INSERT INTO {Ledger} VALUES ({number}, {random.Next(1000)} / 100);
            {(random.Next(20) is 0 ? "ROLLBACK" : "COMMIT")}
            """);
    }
}
