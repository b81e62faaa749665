using Akka.Actor;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Benchmarks.Jobs;

/// <summary>What runs the jobs.</summary>
internal enum Runner
{
    /// <summary>The orchestrator, in the actor system that it creates.</summary>
    Orchestrator,

    /// <summary>The orchestrator, in the application's actor system, which has Akka's scheduler.</summary>
    OrchestratorInAkka,

    /// <summary>The peer.</summary>
    AkkaCluster,
}

/// <summary>One host of a service that has jobs and a singleton.</summary>
internal interface IMember
{
    /// <summary>The name of the singleton.</summary>
    const string Leader = "leader";

    /// <summary>A job that is not counted; that it answers shows that a member is ready.</summary>
    const string Probe = "probe";

    IHost Host { get; }

    /// <returns>The address by which more members join.</returns>
    Task<string> StartAsync();

    /// <summary>Returns when the singleton and <see cref="Probe"/> have answered this member.</summary>
    Task ProbeAsync();

    /// <summary>Adds jobs whose ids count from 0.</summary>
    Task PutAsync(int count);

    /// <returns>What sends a message to a job and waits for the reply.</returns>
    Task<Func<Task>> ConnectAsync(string id);

    /// <summary>A host that logs warnings to standard error.</summary>
    static HostApplicationBuilder Builder()
    {
        HostApplicationBuilder builder = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        builder.Logging.SetMinimumLevel(LogLevel.Warning)
            .AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
        return builder;
    }
}

/// <summary>Told by every instance when it starts and when it has stopped.</summary>
internal delegate void Report(string id, bool isRunning);

internal sealed record Ping(int Number);

/// <summary>The actor of both sides, for jobs and for the leader.</summary>
internal class EchoActor(string id, Report report) : UntypedActor
{
    protected override void PreStart() => report(id, isRunning: true);

    protected override void PostStop() => report(id, isRunning: false);

    protected override void OnReceive(object message)
    {
        if (message is Ping)
        {
            Sender.Tell(message);
        }
        else
        {
            Unhandled(message);
        }
    }
}
