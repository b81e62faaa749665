using System.Collections;
using System.Reflection;
using Akka;
using Akka.Actor;
using Akka.Configuration;

namespace ActorOrchestrator.Hosting;

/// <summary>The first phase of Akka's coordinated shutdown, in which orchestrators drain: before the node leaves its
/// cluster, and before any actor ends.</summary>
internal static class DrainPhase
{
    private const string Name = CoordinatedShutdown.PhaseBeforeServiceUnbind;
    private const string Hook = "akka.coordinated-shutdown.run-by-clr-shutdown-hook";

    /// <summary>Defaults for an actor system that belongs to a host.</summary>
    /// <remarks>The host ends it, after the services that use it; Akka's own signal hook would come before them. The
    /// timeout is above every drain, which has a limit of its own.</remarks>
    public static Config Defaults { get; } = ConfigurationFactory.ParseString(
        $"{Hook} = off\nakka.coordinated-shutdown.phases.{Name}.timeout = 21m");

    /// <summary>Whether the running shutdown may have been started by a signal, ahead of the host.</summary>
    public static bool MayBeAheadOfHost(ActorSystem system) =>
        CoordinatedShutdown.Get(system).ShutdownReason is CoordinatedShutdown.ClrExitReason
        && system.Settings.Config.GetBoolean(Hook);

    /// <summary>Adds a task to the phase, and gives the phase the time that the task needs.</summary>
    /// <returns>False if Akka will not wait that long.</returns>
    public static bool Add(ActorSystem system, string name, TimeSpan needed, Func<Task> task)
    {
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(Name, name, async () =>
        {
            await task().ConfigureAwait(false);
            return Done.Instance;
        });
        if (shutdown.Timeout(Name) < needed)
        {
            SetTimeout(shutdown, needed);
        }

        return shutdown.Timeout(Name) >= needed;
    }

    // Akka reads the timeouts when the system is created, and has no public way to change one. A system that the
    // application has made itself, or configured with a shorter timeout, would end the actors in the middle of their
    // drain. If a later Akka stores them differently, nothing is changed here, and the caller says what to configure.
    private static void SetTimeout(CoordinatedShutdown shutdown, TimeSpan timeout)
    {
        const BindingFlags Hidden = BindingFlags.Instance | BindingFlags.NonPublic;
        if (typeof(CoordinatedShutdown).GetProperty("Phases", Hidden)?.GetValue(shutdown) is IDictionary phases
            && phases[Name] is { } phase)
        {
            phase.GetType().GetField("<Timeout>k__BackingField", Hidden)?.SetValue(phase, timeout);
        }
    }
}
