namespace ActorOrchestrator.Interop.Tests.Limits;

/// <summary>A benchmark's short form that keeps both cores busy for minutes, and so would starve other tests.</summary>
internal sealed class LongFactAttribute : FactAttribute
{
    public LongFactAttribute()
    {
        if (!TestRun.IsLong || OperatingSystem.IsWindows())
        {
            Skip = "It runs a benchmark; set AO_LONG=1, on Unix.";
        }
    }
}
