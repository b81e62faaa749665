using Benchmarks.Jobs.Durable;
using Npgsql;

namespace Benchmarks.Peers;

public sealed record Deposit(int Number, int Account);

/// <summary>The handler of both peers. Wolverine finds it by its name, and both need it to be public.</summary>
public static class DepositHandler
{
    private static NpgsqlDataSource? _database;

    internal static SemaphoreSlim Applied { get; } = new(0);

    public static async Task HandleAsync(Deposit deposit)
    {
        await using NpgsqlCommand update = Command("UPDATE accounts SET balance = balance + 1 WHERE id = $1");
        update.Parameters.Add(new NpgsqlParameter<int> { TypedValue = deposit.Account });
        await update.ExecuteNonQueryAsync();
        Applied.Release();
    }

    internal static async Task CreateAccountsAsync(string connection)
    {
        _database = NpgsqlDataSource.Create(connection);
        await using NpgsqlCommand create = Command($"""
            CREATE TABLE accounts (id integer PRIMARY KEY, balance integer NOT NULL DEFAULT 0);
            INSERT INTO accounts (id) SELECT generate_series(0, {CommandLoad.Accounts - 1})
            """);
        await create.ExecuteNonQueryAsync();
    }

    internal static async Task<long> TotalAsync()
    {
        await using NpgsqlCommand sum = Command("SELECT sum(balance) FROM accounts");
        return (long)(await sum.ExecuteScalarAsync())!;
    }

    private static NpgsqlCommand Command(string sql) => _database!.CreateCommand(sql);
}
