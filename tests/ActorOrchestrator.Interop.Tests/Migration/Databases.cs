using ActorOrchestrator.Cli.LocalServers;

namespace ActorOrchestrator.Interop.Tests.Migration;

/// <summary>Starts the database servers of <c>ao</c>. A test whose server is not installed is skipped.</summary>
internal static class Databases
{
    public static ServerProgram Require(ServerKind kind) =>
        ServerProgram.Find(kind) ?? throw Prerequisites.Missing($"{kind}");

    public static Task<LocalServer> StartAsync(ServerKind kind, params string[] flags) =>
        StartAsync(Require(kind), flags);

    public static Task<LocalServer> StartAsync(ServerProgram program, params string[] flags) =>
        LocalServer.StartAsync(program, RealTime.Clock, flags, FreePorts.Take(1)[0]);
}
