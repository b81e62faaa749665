namespace ActorOrchestrator.DataMigration.Scheduling.Placing;

/// <summary>Why a source is where it is, or nowhere.</summary>
/// <param name="Source">The source.</param>
/// <param name="Worker">The worker that serves it; empty for none.</param>
/// <param name="Reason">Why it is not served, or what moves it next; empty if there is nothing to say.</param>
/// <param name="Candidates">All workers: first those that may serve it, the best one first.</param>
internal sealed record PlacementExplanation(
    string Source, string Worker, string Reason, ImmutableArray<PlacementCandidate> Candidates);

/// <summary>A worker, as a place for a source.</summary>
/// <param name="Worker">Its name.</param>
/// <param name="Score">How well it suits.</param>
/// <param name="Exclusion">Why it is out of the question, such as <c>It is offline.</c>; empty if it is not.</param>
internal sealed record PlacementCandidate(string Worker, PlacementScore Score, string Exclusion)
{
    public override string ToString() => Exclusion is "" ? $"{Worker}: {Score}" : $"{Worker}: {Exclusion}";
}
