namespace ActorOrchestrator.Jobs.Ownership;

/// <summary>The order in which one process starts jobs after repeated crashes; see <see cref="CrashRecord"/>. Pure.
/// </summary>
/// <param name="Cleared">The jobs that start at once, because the last crash points to others.</param>
/// <param name="Delay">How long only those run.</param>
/// <param name="Groups">The other jobs, in the order of their starts.</param>
/// <param name="Period">The time between two groups.</param>
internal sealed record ProbationPlan<TJob>(TJob[] Cleared, TimeSpan Delay, TJob[][] Groups, TimeSpan Period);

/// <summary>Makes a <see cref="ProbationPlan{TJob}"/>.</summary>
internal static class ProbationPlan
{
    private const int FirstGroups = 4;
    private const int MaxGroups = 8;

    // The time from a start to a crash varies.
    private const double DelayMargin = 1.5;

    // The period doubles with each crash, to find a job that takes longer to crash its process.
    private static readonly TimeSpan FirstPeriod = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan MaxPeriod = TimeSpan.FromSeconds(48);

    // Most of the jobs that wait are innocent, so their outage is bounded.
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(5);

    /// <param name="jobs">Those that wait in one process, and those that it has just quarantined.</param>
    public static ProbationPlan<TJob> Of<TJob>(IReadOnlyList<(TJob Job, CrashRecord Record)> jobs)
    {
        bool hasSuspects = jobs.Any(one => one.Record.Probation is Probation.Suspect);
        TJob[] cleared = [.. jobs.Where(one => IsCleared(one.Record)).Select(one => one.Job)];
        (TJob Job, CrashRecord Record)[] tested =
            [.. jobs.Where(one => !IsCleared(one.Record) && !one.Record.IsGuilty)];
        if (tested.Length == 0)
        {
            return new ProbationPlan<TJob>(cleared, TimeSpan.Zero, [], TimeSpan.Zero);
        }

        int round = tested.Max(one => one.Record.Recent) - CrashRecord.CrashesBeforeSearch;
        TimeSpan period = Backoff.Doubled(FirstPeriod, MaxPeriod, round);
        int groups = round <= 0 ? FirstGroups : Math.Clamp((int)(MaxWait / period), 2, MaxGroups);
        double seconds = hasSuspects ? tested.Max(one => one.Record.Seconds) * DelayMargin : 0;
        return new ProbationPlan<TJob>(
            cleared, TimeSpan.FromSeconds(Math.Clamp(seconds, 0, MaxDelay.TotalSeconds)),
            [.. tested.Select(one => one.Job).Chunk((tested.Length + groups - 1) / groups)], period);

        bool IsCleared(CrashRecord record) => hasSuspects && record.Probation is not Probation.Suspect;
    }
}
