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
}
