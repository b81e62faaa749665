namespace ActorOrchestrator;

/// <summary>Exponential backoff.</summary>
internal static class Backoff
{
    /// <summary>The first time, doubled so often, but not beyond the last.</summary>
    public static TimeSpan Doubled(TimeSpan first, TimeSpan last, int times)
    {
        double grown = first.Ticks * Math.Pow(2, Math.Max(0, times));
        return grown < last.Ticks ? TimeSpan.FromTicks((long)grown) : last;
    }

    /// <summary>The fewest attempts whose delays add up to a period.</summary>
    public static int AttemptsToOutlast(TimeSpan period, TimeSpan first, TimeSpan last)
    {
        int attempts = 1;
        for (TimeSpan delay = first; delay > TimeSpan.Zero && delay < last && period > TimeSpan.Zero; delay *= 2)
        {
            period -= delay;
            attempts++;
        }

        return attempts + (int)Math.Ceiling(period / last);
    }
}
