using System.Globalization;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>The way of a lock, for people: which steps are done, and which one it is at.</summary>
internal static class PessimistSteps
{
    /// <summary>The steps as lines, with numbers and marks.</summary>
    public static ImmutableArray<string> Of(PessimistLock round) =>
    [
        .. Texts(round).Select((text, index) => string.Create(
            CultureInfo.InvariantCulture, $"{index + 1} {Mark(index + 1, At(round)),-5} {text}")),
    ];

    public static ImmutableArray<string> Texts(PessimistLock round)
    {
        string owner = round.Owner is "" ? "one source" : round.Owner;
        string ready = round.Ready.IsEmpty ? "none" : NameList.Of(round.Ready);
        string[] done =
            [.. round.Parts.Where(part => part.IsDone && part != round.Execution).Select(part => part.Source)];
        return
        [
            "Tables of a source that reach the DDLs wait for the others.",
            $"A source whose tables have all reached them reports it. So far: {ready}.",
            $"The leader waits for {round.Members.Length} sources.",
            $"It tells {owner} to execute the DDLs.",
            $"{owner} executes them.",
            $"{owner} reports that it is done, and continues.",
            "The leader tells the others to skip the DDLs.",
            $"They skip them, and continue. So far: {(done.Length is 0 ? "none" : NameList.Of(done))}.",
            "The leader deletes the lock.",
        ];
    }

    /// <summary>The step that a lock is at, from 1.</summary>
    public static int At(PessimistLock round) => round.State switch
    {
        _ when round.IsOver => 9,
        PessimistState.Skipping => round.Parts.Any(part => part.IsUnanswered) ? 7 : 8,
        PessimistState.Executing => 5,
        PessimistState.Waiting when round.IsSynced => 4,
        _ => 2,
    };

    private static string Mark(int step, int current) => step < current ? "done" : step == current ? "now" : "";
}
