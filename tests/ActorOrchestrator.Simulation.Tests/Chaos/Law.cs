namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>The laws of the core. <see cref="LawBreaker"/> breaks one, and the simulation has to notice.</summary>
internal enum Law
{
    /// <summary>All are kept.</summary>
    None,

    /// <summary>L1: a snapshot is the store at exactly one revision.</summary>
    OneRevision,

    /// <summary>L2: no event is lost, and none counts twice.</summary>
    Monotone,

    /// <summary>L3: a tick sees what its tree has committed.</summary>
    ReadYourWrites,

    /// <summary>L4: no tick while a group is pending.</summary>
    QuietState,

    /// <summary>L5: a patch runs once for each attempt.</summary>
    OneEvaluation,

    /// <summary>L6: a group changes the store at most once.</summary>
    ExactlyOnce,

    /// <summary>L7: a group is written wholly or not at all.</summary>
    Atomic,

    /// <summary>L8: who is fenced writes nothing.</summary>
    Fenced,

    /// <summary>L9: at most one process says that it leads.</summary>
    OneLeader,

    /// <summary>L10: each group has an outcome.</summary>
    NothingSilent,

    /// <summary>L11: a faulty group stops nothing else.</summary>
    Contained,

    /// <summary>L12: a leader's reactor has ended before its successor's first tick.</summary>
    EndsFirst,
}
