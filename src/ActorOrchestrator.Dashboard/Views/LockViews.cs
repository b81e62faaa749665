using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.ShardDdl;
using static ActorOrchestrator.Dashboard.Views.MigrationViews;

namespace ActorOrchestrator.Dashboard.Views;

/// <summary>Locks as the API says them: one for each downstream table, with the times of its steps.</summary>
internal static class LockViews
{
    /// <summary>The steps that begin when the first source arrives, which its report tells.</summary>
    private const int StepsOfArrival = 2;

    /// <param name="picture">The cluster now.</param>
    /// <param name="before">The locks at the look before; null if there was none.</param>
    public static ImmutableArray<LockInfo> Of(MigrationPicture picture, ImmutableArray<LockInfo>? before)
    {
        var known = (before ?? []).ToDictionary(one => one.Lock, StringComparer.Ordinal);
        return
        [
            .. from rows in picture.Locks.GroupBy(row => $"{row.Id}", StringComparer.Ordinal)
               select Of([.. rows], known.GetValueOrDefault(rows.Key), picture.Now),
        ];
    }

    /// <param name="rows">Of one lock.</param>
    /// <param name="before">That lock at the look before; null if it was not there.</param>
    /// <param name="now">The time.</param>
    public static LockInfo Of(ImmutableArray<LockView> rows, LockInfo? before, DateTimeOffset now)
    {
        LockView first = rows.FirstOrDefault(row => row.HasConflict) ?? rows[0];
        return new LockInfo(
            $"{first.Id}", first.Id.Task, first.Mode, first.State, first.Since, first.IsStuck, first.HasConflict,
            first.Unsynced,
            [
                .. rows.Select(row => new LockWait(
                    Some(row.Source), Some(row.Table), row.Ddls, row.Reason, Some(row.Advice), Some(row.Suggestion))),
            ],
            Steps(first, before, now),
            [
                .. from source in first.Steps.IsEmpty ? [] : first.Sources
                   select new LockSource(
                       source, first.Synced.Contains(source, StringComparer.Ordinal),
                       first.Arrivals.TryGetValue(source, out DateTimeOffset since) ? since : null),
            ],
            first.Grid);
    }

    // Keys have revisions but no times, so a later step has the time of the look that first saw it.
    private static ImmutableArray<LockStep> Steps(LockView round, LockInfo? before, DateTimeOffset now)
    {
        ImmutableArray<LockStep> earlier = before is { Waits: [var wait] } && wait.Ddls.SequenceEqual(round.Ddls)
            && before.Steps.Count(step => step.State is not StepState.Later) <= round.Step
            ? before.Steps
            : [];
        return [.. round.Steps.Select((text, index) => new LockStep(text, StateOf(index + 1), TimeOf(index)))];

        StepState StateOf(int step) =>
            step < round.Step ? StepState.Done : step == round.Step ? StepState.Now : StepState.Later;

        DateTimeOffset? TimeOf(int index) => (earlier.ElementAtOrDefault(index), index) switch
        {
            _ when index >= round.Step => null,
            ({ At: { } known }, _) => known,
            (_, < StepsOfArrival) => round.Since,
            ({ State: StepState.Later }, _) => now,
            _ => null,
        };
    }
}
