namespace ActorOrchestrator.Entities.Projections;

/// <summary>Exponential backoff for one sort of a projection's calls. Pure, and not thread-safe.</summary>
/// <param name="freeFailures">How many calls in a row may fail before the first pause.</param>
internal sealed class RetryPace(int freeFailures = 0)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(15);

    private int _failures;
    private TimeSpan _notBefore = TimeSpan.MinValue;

    public bool Allows(TimeSpan now) => now >= _notBefore;

    public void OnFailed(TimeSpan now)
    {
        if (_failures >= freeFailures)
        {
            _notBefore = now + Backoff.Doubled(FirstPause, LongestPause, _failures - freeFailures);
        }

        _failures++;
    }

    public void Reset()
    {
        _failures = 0;
        _notBefore = TimeSpan.MinValue;
    }
}
