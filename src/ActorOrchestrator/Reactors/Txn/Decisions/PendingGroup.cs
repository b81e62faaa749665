using System.Diagnostics;

namespace ActorOrchestrator.Reactors.Txn;

/// <summary>A group that is not done yet.</summary>
internal sealed class PendingGroup(long origin, PatchGroup group, Guarding guarding)
{
    public long Origin => origin;

    public PatchGroup Group => group;

    public Guarding Guarding => guarding;

    /// <summary>The trace of what it comes from.</summary>
    public ActivityContext Trace { get; init; }

    /// <summary>How often it was evaluated.</summary>
    public int Attempts { get; set; }

    /// <summary>Whether its outcome is known.</summary>
    public bool IsDone { get; set; }

    /// <summary>Since when it wants to be tried later; null if it does not.</summary>
    public TimeSpan? LaterSince { get; set; }

    /// <summary>Since when one of its keys is held by somebody else; null if none is.</summary>
    public TimeSpan? HeldSince { get; set; }

    public SettledOf As(GroupOutcome outcome, bool quarantine = false) =>
        new(origin, group.Name, outcome, Attempts, quarantine ? group : null);
}
