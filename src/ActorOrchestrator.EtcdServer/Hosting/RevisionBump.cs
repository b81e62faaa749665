using ActorOrchestrator.EtcdServer.Mvcc;
using ActorOrchestrator.EtcdServer.Snapshots;

namespace ActorOrchestrator.EtcdServer.Hosting;

/// <summary>Chooses how far a restore raises the revision if nobody says so. Pure.</summary>
/// <remarks>The fencing tokens of an orchestrator are revisions, and other systems remember the highest one.</remarks>
internal static class RevisionBump
{
    /// <summary>More than a year of writes at 30 a second.</summary>
    public const long Minimum = 1_000_000_000;

    // More than any store writes, and still far below the 2^53 that JavaScript counts exactly.
    private const long RevisionsPerSecond = 100_000;

    /// <returns>0 for a store without an orchestrator's keys.</returns>
    /// <param name="content">Of the backup.</param>
    /// <param name="isOnlyMember">Several members restore at different times, and must agree on the revision.</param>
    /// <param name="now">Puts a second restore of the same backup above all that was written after the first.</param>
    public static long Default(StoreContent content, bool isOnlyMember, DateTimeOffset now)
    {
        if (!OrchestratorKeys.AreAmong(content.Records))
        {
            return 0;
        }

        long byClock = (now.ToUnixTimeSeconds() * RevisionsPerSecond) - content.Revision;
        return isOnlyMember ? Math.Max(Minimum, byClock) : Minimum;
    }
}
