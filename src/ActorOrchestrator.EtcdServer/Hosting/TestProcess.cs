namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Recognizes the process of a test run. The host of a test has no environment unless the test sets one, so
/// it claims to be in Production.</summary>
internal static class TestProcess
{
    // The runners of dotnet test and of the IDEs, and the frameworks that can run without them.
    private static readonly string[] Runners =
        ["testhost", "Microsoft.Testing.Platform", "xunit.core", "xunit.v3.core", "nunit.framework"];

    public static bool IsCurrent => AppDomain.CurrentDomain.GetAssemblies()
        .Any(assembly => Runners.Contains(assembly.GetName().Name, StringComparer.OrdinalIgnoreCase));
}
