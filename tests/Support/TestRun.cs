namespace ActorOrchestrator.TestSupport;

/// <summary>What the environment asks of this run.</summary>
public static class TestRun
{
    /// <summary><c>AO_LONG=1</c>: tests on real servers run at full size.</summary>
    public static bool IsLong => Environment.GetEnvironmentVariable("AO_LONG") is "1";

    /// <summary><c>AO_REWRITE=1</c>: generated files are written instead of compared.</summary>
    public static bool IsRewriting => Environment.GetEnvironmentVariable("AO_REWRITE") is "1";
}
