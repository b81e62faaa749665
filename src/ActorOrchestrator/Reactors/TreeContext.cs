using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Telemetry;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Reactors;

/// <summary>What all loops of a tree need. What only one of them needs is in that loop's spec.</summary>
internal sealed record TreeContext(
    string Reactor, ReactorScope Scope, ReactorOptions Options, TreeKeys Keys, TimeProvider Time,
    TreeTelemetry Telemetry, Pauses Pauses)
{
    /// <summary>Around all calls of users' code.</summary>
    public required Watchdog Watchdog { get; init; }

    public required RetryBoard Retries { get; init; }

    /// <summary>On the monotonic clock.</summary>
    public TimeSpan Now => Time.GetElapsedTime(0);
}
