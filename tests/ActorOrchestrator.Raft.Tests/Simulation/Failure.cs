using System.Globalization;
using ActorOrchestrator.Raft.Tests.Simulation.Laws;
using ActorOrchestrator.Raft.Tests.Simulation.Plans;

namespace ActorOrchestrator.Raft.Tests.Simulation;

/// <summary>A run that went wrong, and how to see it again.</summary>
/// <param name="Plan">Of the run.</param>
/// <param name="Cause">What was thrown.</param>
/// <param name="Step">The event at which it was thrown.</param>
/// <param name="At">Milliseconds after the beginning.</param>
internal sealed record Failure(RunPlan Plan, Exception Cause, int Step, long At)
{
    private const int LinesShown = 40;

    /// <summary>The law that was broken; empty if the core itself gave up.</summary>
    public string Law => (Cause as LawBrokenException)?.Law ?? "";

    /// <summary>Runs a plan.</summary>
    /// <returns>Null if all was well.</returns>
    public static Failure? Of(RunPlan plan, Cheat cheat = Cheat.None) => Of(new Cluster(plan, cheat));

    /// <summary>Leaves out one fault after the other, as long as the same goes wrong.</summary>
    public Failure Shorten(Cheat cheat = Cheat.None)
    {
        Failure shortest = this;
        for (int i = Plan.Faults.Length - 1; i >= 0; i--)
        {
            RunPlan shorter = shortest.Plan with { Faults = shortest.Plan.Faults.RemoveAt(i) };
            if (Of(shorter, cheat) is { } failure && IsLike(failure))
            {
                shortest = failure;
            }
        }

        return shortest;
    }

    /// <summary>The whole story: the seed, the step, the faults that it takes, and what happened last.</summary>
    public string Tell(Cheat cheat = Cheat.None)
    {
        var again = new Cluster(Plan, cheat, isRecorded: true);
        _ = Of(again);
        return string.Create(
            CultureInfo.InvariantCulture,
            $"""
            Seed {Plan.Seed} fails at step {Step}, {At} ms.
            {(Cause is LawBrokenException ? Cause.Message : Cause)}
            {Plan.Members} members, {Plan with { Faults = [] }}
            {string.Join('\n', Plan.Faults)}
            {again.Journal!.Last(LinesShown)}
            """);
    }

    private static Failure? Of(Cluster cluster)
    {
        try
        {
            cluster.Run();
            return null;
        }
        catch (Exception cause)
        {
            return new Failure(cluster.Plan, cause, cluster.Agenda.Step, cluster.Agenda.Now);
        }
    }

    private bool IsLike(Failure other) =>
        Cause.GetType() == other.Cause.GetType() && string.Equals(Law, other.Law, StringComparison.Ordinal);
}
