namespace ActorOrchestrator.Runtime;

/// <summary>Randomized pauses, so that trees which fail together do not retry together.</summary>
/// <param name="random">Seeded; one for each tree.</param>
internal sealed class Pauses(Random random)
{
    /// <summary>C6: half to all of a time that doubles.</summary>
    public TimeSpan AfterConflicts(int conflicts) =>
        Backoff.Doubled(Limits.ConflictFirst, Limits.ConflictLast, (conflicts / 2) - 1) * (0.5 + (Spread() / 2));

    /// <summary>C7: half to one and a half of a time that doubles.</summary>
    public TimeSpan AfterFailures(int tries) =>
        Backoff.Doubled(Limits.TransientFirst, Limits.TransientLast, tries) * (0.5 + Spread());

    /// <summary>Four to six fifths of a pause: trees that failed together do not come back together.</summary>
    public TimeSpan Around(TimeSpan pause) => pause * (0.8 + (Spread() * 0.4));

    private double Spread()
    {
        // The loops of a tree are on different threads.
        lock (random)
        {
            return random.NextDouble();
        }
    }
}
