namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>Polls until a condition holds, and reports what it is waiting for. The timeout applies to each wait.
/// </summary>
internal sealed class TaskWaiter(TimeProvider time, TimeSpan timeout, IProgress<MigrationProgress>? progress)
{
    public const string TimeoutCode = "AO-MST-4330";

    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    // The limit of a timer.
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromMilliseconds(uint.MaxValue - 1);

    /// <exception cref="ArgumentOutOfRangeException">It is neither infinite nor between zero and 49 days.</exception>
    public static TimeSpan Checked(TimeSpan timeout)
    {
        if (timeout != Timeout.InfiniteTimeSpan)
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(timeout, TimeSpan.Zero);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(timeout, MaxTimeout);
        }

        return timeout;
    }

    /// <param name="initial">What is missing, if the time runs out before the first poll returns.</param>
    /// <param name="missing">Returns what is missing as a sentence, or null when the condition holds.</param>
    /// <param name="stop">Cancels the wait.</param>
    /// <exception cref="MigrationException">AO-MST-4330: the time has run out.</exception>
    public async Task UntilAsync(string initial, Func<CancellationToken, Task<string?>> missing, CancellationToken stop)
    {
        using var deadline = new CancellationTokenSource(timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, deadline.Token);
        string reported = initial;
        try
        {
            while (await missing(either.Token).ConfigureAwait(false) is { } sentence)
            {
                if (!sentence.Equals(reported, StringComparison.Ordinal))
                {
                    reported = sentence;
                    progress?.Report(new MigrationProgress(sentence));
                }

                // A cancelled delay would continue on the thread pool, outside of virtual time.
                await Task.Delay(PollInterval, time, CancellationToken.None).WaitAsync(either.Token)
                    .ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new MigrationException(TimeoutCode, $"Still in progress. {reported}")
            {
                Kind = MigrationFailure.TimedOut,
            };
        }
    }
}
