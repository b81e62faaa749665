namespace ActorOrchestrator.Configuration;

/// <summary>Units of time as people write them behind a number. Pure.</summary>
internal static class TimeUnits
{
    private static readonly ImmutableArray<(string[] Names, long Ticks)> All =
    [
        (["h", "hour", "hours"], TimeSpan.TicksPerHour),
        (["m", "min", "minute", "minutes"], TimeSpan.TicksPerMinute),
        (["s", "second", "seconds"], TimeSpan.TicksPerSecond),
        (["ms", "millisecond", "milliseconds"], TimeSpan.TicksPerMillisecond),
    ];

    /// <returns>How long one of the unit is; 0 if there is no such unit.</returns>
    public static long TicksOf(string unit) =>
        All.FirstOrDefault(one => one.Names.Contains(unit, StringComparer.Ordinal)).Ticks;

    /// <summary>The largest unit that leaves no fraction; milliseconds if all do.</summary>
    public static (string Name, long Ticks) Largest(TimeSpan span)
    {
        (string[] names, long ticks) = All.FirstOrDefault(one => span.Ticks % one.Ticks == 0, All[^1]);
        return (names[0], ticks);
    }
}
