using ActorOrchestrator.DataMigration.MySql.Source;
using ActorOrchestrator.DataMigration.MySql.Tests.Source;
using MySqlConnector;

namespace ActorOrchestrator.DataMigration.MySql.Tests.Verifying;

/// <summary>Sessions that change a source at random until they are disposed of.</summary>
internal sealed class Writers : IAsyncDisposable
{
    private readonly Task _running;
    private volatile bool _isOver;
    private int _done;

    public Writers(Subtask subtask, int count, Func<Random, string> statement) => _running = Task.WhenAll(
        Enumerable.Range(1, count).Select(seed => Task.Run(() => WriteAsync(subtask, new Random(seed), statement))));

    /// <summary>Statements that have succeeded.</summary>
    public int Done => _done;

    public async ValueTask DisposeAsync()
    {
        _isOver = true;
        await _running;
    }

    private async Task WriteAsync(Subtask subtask, Random random, Func<Random, string> statement)
    {
        await using MySqlConnection connection = await subtask.Upstream.OpenAsync();
        await connection.ChangeDatabaseAsync(subtask.Name);
        while (!_isOver)
        {
            try
            {
                await connection.RunAsync(statement(random), default);
                Interlocked.Increment(ref _done);
            }
            catch (MySqlException lost) when (lost.ErrorCode is MySqlErrorCode.LockDeadlock
                or MySqlErrorCode.DuplicateKeyEntry or MySqlErrorCode.NoReferencedRow2
                or MySqlErrorCode.RowIsReferenced2)
            {
                // A random statement may lose against another one, or against a constraint.
            }

            await RealTime.DelayAsync(TimeSpan.FromMilliseconds(4));
        }
    }
}
