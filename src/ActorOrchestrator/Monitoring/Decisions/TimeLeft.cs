namespace ActorOrchestrator.Monitoring;

/// <summary>Words for the time until a deadline. Pure.</summary>
internal static class TimeLeft
{
    /// <returns>Such as "in 3 hours", rounded down; "at any moment" once less than a second is left.</returns>
    public static string Until(DateTimeOffset deadline, DateTimeOffset now)
    {
        TimeSpan left = deadline - now;
        (double count, string unit) = left switch
        {
            { TotalDays: >= 2 } => (left.TotalDays, "days"),
            { TotalHours: >= 2 } => (left.TotalHours, "hours"),
            { TotalMinutes: >= 2 } => (left.TotalMinutes, "minutes"),
            _ => (left.TotalSeconds, "s"),
        };
        return count < 1 ? "at any moment" : FormattableString.Invariant($"in {(long)count} {unit}");
    }
}
