namespace ActorOrchestrator.Runtime;

/// <summary>Says which lines of one kind are logged: the first ones, then one a minute. The others are counted. Pure.
/// </summary>
internal sealed class LinePace
{
    private readonly TokenBucket _bucket = new(Limits.LinesAtOnce, Limits.LinePause);
    private string _code = "";
    private long _untold;

    /// <param name="code">Of the line.</param>
    /// <param name="now">On the monotonic clock.</param>
    public bool MayTell(string code, TimeSpan now)
    {
        if (_bucket.MayTake(now))
        {
            _bucket.Take(now);
            return true;
        }

        _code = code;
        _untold++;
        return false;
    }

    /// <summary>How many were not told since this was asked last, and the code of the last one.</summary>
    public (string Code, long Count) TakeUntold()
    {
        (string Code, long Count) untold = (_code, _untold);
        _untold = 0;
        return untold;
    }
}
