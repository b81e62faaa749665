using System.Net.Sockets;
using MySqlConnector;

namespace ActorOrchestrator.ChangeCapture.Tests.Support;

/// <summary>Five sessions that change a table <c>t (a, b, v)</c> at random, also while its server is away. A key's
/// <c>v</c> grows until its row is deleted.</summary>
internal sealed class Writers : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _all;
    private readonly int _pauseMilliseconds;

    public Writers(LocalServer server, string schema, int rows, int pauseMilliseconds = 2)
    {
        _pauseMilliseconds = pauseMilliseconds;
        _all = Task.WhenAll(Enumerable.Range(0, 5).Select(seed => RunAsync(server, schema, rows, new Random(seed))));
    }

    public static Task FillAsync(LocalServer server, string schema, int rows) => server.ExecuteAsync(
        $"CREATE DATABASE {schema}; CREATE TABLE {schema}.t (a INT, b INT, v INT NOT NULL, PRIMARY KEY (a, b));"
        + $"INSERT {schema}.t VALUES "
        + string.Join(',', Enumerable.Range(0, rows).Select(n => $"({n / 7},{n % 7},0)")));

    public static async Task<string[]> RowsAsync(LocalServer server, string schema) =>
        [.. (await server.QueryAsync($"SELECT * FROM {schema}.t")).Select(row => string.Join(',', row))
            .Order(StringComparer.Ordinal)];

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _all;
    }

    private async Task RunAsync(LocalServer server, string schema, int rows, Random random)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await using MySqlConnection connection = await server.OpenAsync();
                for (; !_stop.IsCancellationRequested; await Task.Delay(_pauseMilliseconds))
                {
                    (int a, int b) = (random.Next(rows / 7), random.Next(7));
                    await using var command = new MySqlCommand(
                        random.Next(8) switch
                        {
                            0 => $"DELETE FROM {schema}.t WHERE a = {a} AND b = {b}",
                            1 => $"INSERT IGNORE {schema}.t VALUES ({a}, {b}, 0)",
                            _ => $"UPDATE {schema}.t SET v = v + 1 WHERE a = {a}",
                        },
                        connection);
                    await command.ExecuteNonQueryAsync();
                }
            }
            catch (Exception lost) when (lost is MySqlException or IOException or SocketException)
            {
                // A deadlock, or the test has killed the server.
                await Task.Delay(50);
            }
        }
    }
}
