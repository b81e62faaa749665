using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>All pessimistic locks of a snapshot, as people see them.</summary>
internal static class PessimistLocks
{
    public static ImmutableArray<LockView> View(
        DmKeys keys, Snapshot snapshot, MigrationOptions options, DateTimeOffset now) =>
    [
        .. PessimistBoard.Read(keys, snapshot).Locks.Values
            .Select(round => new LockTeller(round, keys, snapshot).Tell(options, now)),
    ];
}

/// <summary>Puts one lock into words.</summary>
internal sealed class LockTeller(PessimistLock round, DmKeys keys, Snapshot snapshot)
{
    public LockView Tell(MigrationOptions options, DateTimeOffset now)
    {
        var arrivals = (
            from part in round.Parts
            let report = ReportOf(part.Source)
            where report?.WaitsFor.Equals(round.Id.ToString(), StringComparison.Ordinal) is true
            select KeyValuePair.Create(part.Source, DateTimeOffset.FromUnixTimeMilliseconds(report.WaitsSince)))
            .ToImmutableDictionary(StringComparer.Ordinal);
        DateTimeOffset? since = arrivals.IsEmpty ? null : arrivals.Values.Min();
        bool isStuck = now - since > options.StuckAfter;
        string[] missing = Missing();
        return new LockView(round.Id, ShardMode.Pessimistic, $"{round.State}".ToLowerInvariant())
        {
            Owner = round.Owner,
            Source = round.Owner,
            Sources = [.. round.Members.Union(round.Ready, StringComparer.Ordinal)],
            Ddls = round.Ddls,
            Synced = round.Ready,
            Unsynced = [.. round.Members.Except(round.Ready, StringComparer.Ordinal)],
            Since = since,
            IsStuck = isStuck,
            Reason = ReasonFor(missing),
            Suggestion = SuggestionFor(missing, isStuck),
            Details = PessimistSteps.Of(round),
            HasConflict = round.State is PessimistState.Mismatch,
            Steps = PessimistSteps.Texts(round),
            Step = PessimistSteps.At(round),
            Arrivals = arrivals,
        };
    }

    /// <summary>Whom the others wait for.</summary>
    private string[] Missing() => round.State switch
    {
        PessimistState.Executing => [round.Owner],
        PessimistState.Skipping => [.. round.Parts.Where(part => !part.IsDone).Select(part => part.Source)],
        PessimistState.Waiting => [.. round.Members.Except(round.Ready, StringComparer.Ordinal)],
        PessimistState.Mismatch => [.. round.Mismatched.Select(part => part.Source)],
        _ => [.. round.Parts.Select(part => part.Source)],
    };

    private string ReasonFor(string[] missing)
    {
        string names = NameList.Of([.. missing.Select(WithStage)]);
        return round.State switch
        {
            PessimistState.Executing => $"It is waiting for {names} to execute the DDLs.",
            PessimistState.Skipping when missing.Length > 0 =>
                $"The DDLs are executed. It is waiting for {names} to skip them.",
            PessimistState.Waiting when missing.Length > 0 => $"It is waiting for {names} to reach the DDLs.",
            PessimistState.Mismatch =>
                $"AO-DDL-5001  {names} reached different DDLs than {round.Owner}: "
                + $"{string.Join("; ", round.Mismatched[0].Info?.Value.Ddls ?? [])}.",
            PessimistState.Residual =>
                $"{names} is waiting for DDLs of a table that none of its registered tables is routed to.",
            _ => "No source is missing. The leader is about to proceed.",
        };
    }

    private string SuggestionFor(string[] missing, bool isStuck)
    {
        string? halted = missing.FirstOrDefault(source => ReportOf(source) is { Stage: Stage.Paused });
        return halted is null
            ? isStuck || round.State is PessimistState.Mismatch ? $"ao dm lock unlock {round.Id.Typed()}" : ""
            : ReportOf(halted) is { Code: not "" }
                ? $"ao dm status {ShellWord.Of(round.Id.Task)} -s {ShellWord.Of(halted)}"
                : $"ao dm task resume {ShellWord.Of(round.Id.Task)} -s {ShellWord.Of(halted)}";
    }

    private string WithStage(string source) => ReportOf(source) switch
    {
        { Stage: Stage.Paused, Code: not "" } report => $"{source} (paused by {report.Code})",
        { Stage: Stage.Paused } => $"{source} (paused)",
        _ => source,
    };

    private ReportRecord? ReportOf(string source) => snapshot.ValueOf(keys.Serving, source) is { } serving
        ? keys.ReportOf(snapshot, serving.Worker, new SubtaskId(source, round.Id.Task))
        : null;
}
