using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Activations;

/// <summary>The activations on one loop that have an instance, and the progress of their graceful shutdown.</summary>
internal sealed class ActivationTable(LoopContext loop)
{
    public LoopContext Loop => loop;

    public Dictionary<JobAddress, Activation> Running { get; } = [];

    /// <summary>Those that were asked to stop, and may still handle their accepted messages.</summary>
    public HashSet<Activation> Stopping { get; } = [];

    public Action<JobAddress>? OnStarted { get; set; }

    public bool IsDraining { get; set; }

    /// <summary>Whether messages are refused instead of held while their receivers do not run. It is set during a
    /// drain, because a stopping job that waits for such a message would lose its last save.</summary>
    public bool HasStoppedHolding { get; set; }

    /// <summary>Whether an instance was cut off since the drain began.</summary>
    public bool IsCutOff { get; set; }

    public void SkipBacklogs()
    {
        foreach (Activation activation in Stopping)
        {
            activation.SkipBacklog();
        }

        Stopping.Clear();
    }
}
