namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Pauses that double from a second to a minute. Pure.</summary>
internal sealed class RetryPace
{
    private TimeSpan _last;

    /// <param name="worked">How long it had run before this failure.</param>
    /// <param name="asked">The least that the other side wants.</param>
    public TimeSpan Next(TimeSpan worked = default, TimeSpan asked = default)
    {
        _last = worked >= Limits.RetryLast ? Limits.RetryFirst
            : Between(_last * 2, Limits.RetryFirst, Limits.RetryLast);
        return Between(asked, _last, Limits.RetryAfter);
    }

    private static TimeSpan Between(TimeSpan time, TimeSpan least, TimeSpan most) =>
        new(Math.Clamp(time.Ticks, least.Ticks, most.Ticks));
}
