using System.Collections.Concurrent;
using ActorOrchestrator.Cli.LocalServers;
using MySqlConnector;

namespace ActorOrchestrator.Interop.Tests.Migration.CuttingOver;

/// <summary>An application that inserts orders, retries while its server is read-only, and records what was
/// acknowledged.</summary>
internal sealed class OrderWriter(LocalServer server, string user, ConcurrentBag<long> acknowledged)
{
    public async Task RunAsync(Random random, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            await TryOrderAsync(TimeSpan.FromMilliseconds(random.Next(4) is 0 ? random.Next(400) : 0));
            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(random.Next(10, 80)));
        }
    }

    /// <param name="open">How long the transaction stays open.</param>
    /// <returns>False if the server has refused it.</returns>
    public async Task<bool> TryOrderAsync(TimeSpan open = default)
    {
        // An idle connection of the privileged account would refuse every cutover.
        var login =
            new MySqlConnectionStringBuilder(server.ConnectionString) { UserID = user, Pooling = user is not "boss" };
        await using var connection = new MySqlConnection(login.ConnectionString);
        await connection.OpenAsync();
        try
        {
            await using MySqlTransaction transaction = await connection.BeginTransactionAsync();
            using var insert = new MySqlCommand("INSERT shop.orders VALUES ()", connection, transaction);
            await insert.ExecuteNonQueryAsync();
            await RealTime.DelayAsync(open);
            await transaction.CommitAsync();
            acknowledged.Add(insert.LastInsertedId);
            return true;
        }
        catch (MySqlException refused)
            when (refused.ErrorCode is MySqlErrorCode.OptionPreventsStatement or MySqlErrorCode.LockDeadlock)
        {
            return false;
        }
    }
}
