using ActorOrchestrator.Reactors;
using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>The place of one reactor: with a tree while it is wanted.</summary>
internal sealed class TreeSlot(ReactorRegistration reactor)
{
    public ReactorRegistration Reactor => reactor;

    public string Name => reactor.Name;

    public ReactorScope Scope => reactor.Scope;

    public IPeer? Tree { get; set; }

    /// <summary>Of its last tree.</summary>
    public Watchdog? Watchdog { get; set; }

    /// <summary>Whether the tree was told to end.</summary>
    public bool IsEnding { get; set; }

    /// <summary>Whether its last tree has finished, and was not cut off or dropped.</summary>
    public bool HasHandedOver { get; set; }

    /// <summary>Whether it has read its keys.</summary>
    public bool IsReady { get; set; }

    /// <summary>Why it does not run until the process is started again; null if it may.</summary>
    public string? OffBecause { get; set; }

    /// <summary>Why its last tree has failed, and when; null if the reactor is well or has finished.</summary>
    public (Trouble What, TimeSpan At)? Failure { get; set; }

    /// <summary>Not before this time.</summary>
    public TimeSpan NotBefore { get; set; }

    public int Restarts { get; set; }

    public long Made { get; set; }
}
