namespace ActorOrchestrator.TestSupport;

/// <summary>A test that is reported as skipped on Windows, where an early return would count as passed.</summary>
public sealed class UnixFactAttribute : FactAttribute
{
    public UnixFactAttribute()
    {
        if (OperatingSystem.IsWindows())
        {
            Skip = "It needs a Unix file system.";
        }
    }
}
