namespace ActorOrchestrator.ChangeCapture.Planning;

/// <summary>Estimates the part of a slow answer's time that a smaller amount would not save. Pure.</summary>
/// <remarks>A Kafka broker answers one request for each partition, one after the other. A single message is then fast,
/// while a hundred take as long as thousands, so the fastest answer does not show this cost.</remarks>
internal sealed class FixedCost
{
    /// <summary>Two amounts that are closer would mostly show noise.</summary>
    private const double LeastRatio = 1.5;

    /// <summary>After a faster answer, the amount grows anyway.</summary>
    private static readonly TimeSpan Slow = Limits.StatusInterval * 0.7;

    private (long Amount, TimeSpan Time)? _reference;

    public TimeSpan Estimate { get; private set; }

    public void Answered(long amount, TimeSpan time)
    {
        if (time < Slow)
        {
            if (amount >= _reference?.Amount)
            {
                Reset();
            }

            return;
        }

        (long otherAmount, TimeSpan otherTime) = _reference ??= (amount, time);
        if (time / otherTime > LeastRatio * Math.Max(1, (double)amount / otherAmount))
        {
            // The receiver has become slower, so the two answers cannot be compared.
            (Estimate, _reference) = (TimeSpan.Zero, (amount, time));
        }
        else if (Math.Max(amount, otherAmount) > LeastRatio * Math.Min(amount, otherAmount))
        {
            // Where the line through both answers meets the amount 0.
            TimeSpan atZero = time - ((time - otherTime) * ((double)amount / (amount - otherAmount)));
            Estimate = TimeSpan.FromTicks(Math.Clamp(atZero.Ticks, 0, Math.Min(time.Ticks, otherTime.Ticks)));
            _reference = (amount, time);
        }
    }

    public void Reset() => (Estimate, _reference) = (TimeSpan.Zero, null);
}
