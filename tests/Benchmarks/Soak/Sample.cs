namespace Benchmarks.Soak;

/// <summary>What was measured in one part of a run.</summary>
internal sealed record Sample(ImmutableArray<Reading> Readings);

/// <summary>One quantity of a sample.</summary>
/// <param name="Name">With its unit.</param>
/// <param name="Value">As measured.</param>
/// <param name="Slack">By how much it may exceed its early value, besides a fifth of that; null if it may grow.</param>
internal sealed record Reading(string Name, double Value, double? Slack = null)
{
    /// <summary>Whether a busy machine can change it, so that no test may rely on it.</summary>
    public bool IsTiming { get; private init; }

    public static Reading Size(string name, double megabytes) => new(name, megabytes, Slack: 20);

    public static Reading Time(string name, double seconds) => new(name, seconds, Slack: 2) { IsTiming = true };
}
