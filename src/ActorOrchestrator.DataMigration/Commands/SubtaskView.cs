using System.Globalization;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.DataMigration.Commands;

/// <summary>The part of a task on one source, as people see it.</summary>
/// <param name="Config">What it moves.</param>
/// <param name="Stage">Where it really is.</param>
internal sealed record SubtaskView(SubtaskConfig Config, Stage Stage)
{
    /// <summary>The worker that is to do it; empty for none.</summary>
    public string Worker { get; init; } = "";

    /// <summary>Whether it gets on, and if not, whether it will by itself.</summary>
    public HealthState Health { get; init; } = HealthState.Waiting;

    /// <summary>Since when it fails or waits; null if it does neither, or that is not known.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>When it is tried again; null unless it is retrying.</summary>
    public DateTimeOffset? NextTry { get; init; }

    /// <summary>Whether its worker has it, and reports what it waits for.</summary>
    public bool IsBlocked { get; init; }

    /// <summary>What is wanted of it.</summary>
    public Stage Wanted { get; init; }

    /// <summary>Its phase: dump, load or sync.</summary>
    public string Unit { get; init; } = "";

    /// <summary>Where in the source's log.</summary>
    public string Position { get; init; } = "";

    /// <summary>The same in its parts; null while the full copy is made or loaded.</summary>
    public LogPosition? LogPosition => (Unit is "sync" || Stage is Stage.Finished) && Position is not ""
        && Connectors.LogPosition.TryParse(Position, out LogPosition position) ? position : null;

    /// <summary>The number in the name of the log's file: 7 for binlog.000007 and 000007.jsonl.</summary>
    public long? FileNumber => long.TryParse(
        LogPosition?.File.Split('.').LastOrDefault(part => part.All(char.IsAsciiDigit)),
        CultureInfo.InvariantCulture,
        out long number) ? number : null;

    /// <summary>Events read since the beginning.</summary>
    public long Events { get; init; }

    /// <summary>Rows written since the beginning.</summary>
    public long Rows { get; init; }

    /// <summary>How much of what is known is done, 0 to 100; null if nothing is known.</summary>
    public double? Percent { get; init; }

    /// <summary>How old what was applied last is; nothing at the end of the log, and null if that is not known.
    /// </summary>
    public TimeSpan? Delay { get; init; }

    /// <summary>Null if it is caught up, if a relay copies the binlog for it, or if that is not known.</summary>
    public NeededBinlog? NeededBinlog { get; init; }

    /// <summary>The code of what stopped it; empty if nothing did.</summary>
    public string Code { get; init; } = "";

    /// <summary>Whether its failure also keeps it stopped on its next worker.</summary>
    public bool IsFailureStored { get; init; }

    /// <summary>Why it does not get on, for people; empty if it does.</summary>
    public string Reason { get; init; } = "";

    /// <summary>Where the statement is that it cannot get past, or that it waits at; empty for none.</summary>
    public string Statement { get; init; } = "";

    /// <summary>The lock that it waits for; empty if for none.</summary>
    public string WaitsFor { get; init; } = "";

    /// <summary>Since when it waits for it.</summary>
    public DateTimeOffset? WaitsSince { get; init; }

    /// <summary>Its rate, and the progress of its copy.</summary>
    public Throughput Figures { get => field ?? Throughput.None; init; }

    /// <summary>What its source wants an operator to know.</summary>
    public ImmutableArray<string> Warnings { get => field.IsDefault ? [] : field; init; }

    /// <summary>Upstream tables that are left behind until a lock resolves, with the reason.</summary>
    public ImmutableArray<string> Parked { get; init; } = [];

    /// <summary>The relay that it reads from, if that does not run.</summary>
    public Stage? HeldRelay { get; init; }

    /// <summary>Whether it waits for an operator because etcd was restored.</summary>
    public bool IsHeld { get; init; }

    /// <summary>Whether it follows a relay that a person has paused or stopped.</summary>
    public bool IsStarved => this is { Stage: Stage.Running, Unit: "sync", HeldRelay: not null };

    /// <summary>What is wrong and what to do about it, as status and page say it; null if nothing is.</summary>
    public string? Alert => Health switch
    {
        HealthState.Failed when IsStarved =>
            $"On {Config.Source}: the relay is not running. Run `ao dm relay resume {Config.Source}`.",
        HealthState.Failed => $"On {Config.Source}: {Reason}",
        HealthState.Retrying => $"On {Config.Source}, retrying: {Reason}",
        HealthState.NoWorker when Worker is "" =>
            $"On {Config.Source}: no worker is assigned to this source. Start one with `ao node`.",
        HealthState.NoWorker => $"On {Config.Source}: there is no worker ({Reason}). Start one with `ao node`.",
        HealthState.Waiting when IsBlocked && (WaitsFor is not "" || !Parked.IsEmpty) =>
            $"On {Config.Source}: {Reason.TrimEnd('.')}. Run `ao lock list`.",
        HealthState.Waiting when IsBlocked => $"On {Config.Source}: {Reason}",
        _ => null,
    };

    /// <summary>All subtasks, by task and source.</summary>
    public static ImmutableArray<SubtaskView> Of(SchedulerView view, DateTimeOffset now) =>
    [
        .. view.Snapshot.All(view.Keys.Subtasks).OrderBy(one => one.Key.Task, StringComparer.Ordinal)
            .Select(one => Of(view, one.Key, one.Value, now)),
    ];

    /// <summary>One subtask, by the report of its worker.</summary>
    public static SubtaskView Of(SubtaskConfig config, string? worker, ReportRecord? report, DateTimeOffset now)
    {
        if (report is null)
        {
            return new SubtaskView(config, Stage.New)
            {
                Worker = worker ?? "",
                Reason = worker is null ? "no worker assigned" : $"{worker} has not reported yet",
            };
        }

        bool isWaiting = report.WaitsFor is not "";
        return new SubtaskView(config, report.Stage)
        {
            Worker = worker ?? "",
            Health = report.Health(),
            IsBlocked = isWaiting || report.Error is not "" || !report.Parked.IsEmpty,
            Since = TimeOf(report.FailsSince) ?? TimeOf(report.WaitsSince),
            NextTry = TimeOf(report.RetriesAt),
            Unit = report.Unit,
            Position = report.Position,
            Events = report.Events,
            Rows = report.Rows,
            Percent = PercentOf(report),

            // A subtask that is stuck in a commit cannot report that its rate has dropped.
            Figures = now - DateTimeOffset.FromUnixTimeMilliseconds(report.Figures.MeasuredAt) > Limits.RateAge
                ? report.Figures with { RowsPerSecond = 0, SecondsLeft = null }
                : report.Figures,
            Warnings = report.Warnings,
            Delay = DelayOf(report, now),
            NeededBinlog = NeededBinlog.Of(report),
            Code = report.Code,
            Statement = report.Statement,
            Reason = report.Error is not "" ? report.Error
                : isWaiting ? $"waiting for lock {report.WaitsFor}"
                : report.Parked is [var first, .. var more]
                    ? $"rows are waiting: {first}{(more.IsEmpty ? "" : $"; also rows of {more.Length} more tables")}"
                : "",
            WaitsFor = report.WaitsFor,
            WaitsSince = isWaiting ? DateTimeOffset.FromUnixTimeMilliseconds(report.WaitsSince) : null,
            Parked = report.Parked,
        };
    }

    private static SubtaskView Of(SchedulerView view, SubtaskId id, SubtaskConfig config, DateTimeOffset now)
    {
        (DmKeys keys, Snapshot snapshot) = (view.Keys, view.Snapshot);
        SourceView? source = view.Source(id.Source);
        WorkerView? worker = source?.Bound?.Worker;
        ReportRecord? report = worker is null ? null : keys.ReportOf(snapshot, worker.Name, id);
        ReportRecord? failure = keys.FailureOf(snapshot, id);
        report ??= failure;
        if (report is { Unit: "sync", Stage: not Stage.Finished } && snapshot.ValueOf(keys.CopyOrders, id) is not null)
        {
            // Nobody may take the target for complete just before a table is emptied.
            report = report with { Unit = "load", Figures = report.Figures with { IsCaughtUp = false } };
        }

        Stage? relay = snapshot.ValueOf(keys.RelayStages, id.Source)?.Expect;
        SubtaskView subtask = Of(config, worker?.Name, report, now) with
        {
            Wanted = snapshot.ValueOf(keys.SubtaskStages, id)?.Expect ?? Stage.Invalid,
            IsFailureStored = failure is not null,
            HeldRelay = relay is Stage.Paused or Stage.Stopped ? relay : null,
        };

        ProgressRecord? last = subtask.Unit is "" ? keys.ProgressOf(snapshot, id) : null;
        if (last is not null)
        {
            subtask = subtask with
            {
                Unit = last.Unit,
                Position = last.Position,
                Events = last.Events,
                Rows = last.Rows,
                NeededBinlog = last.NeededBinlog,
            };
        }

        if (relay is Stage.Running)
        {
            subtask = subtask with { NeededBinlog = null };
        }

        if (keys.Restore.IsHeld(snapshot))
        {
            return subtask.HeldAfterRestore();
        }

        if (report is null && worker is not { IsOnline: true })
        {
            // The leader may have died before it could keep any progress. The worker's own marker is older than that.
            bool hasBegun = last is not null
                || snapshot.ValueOf(keys.ShardSources, new ShardId(id.Task, id.Source)) is not null;
            return subtask.WithoutWorker(last, hasBegun, isDisabled: source is { Config.Enable: false });
        }

        return subtask is { IsStarved: true } ? subtask with { Health = HealthState.Failed } : subtask;
    }

    private SubtaskView HeldAfterRestore() => this with
    {
        IsHeld = true,
        Stage = Stage.Paused,
        Health = Wanted is Stage.Running ? HealthState.Failed : HealthState.Paused,
        Code = Wanted is Stage.Running ? RestoreGuard.Code : "",
        Reason = RestoreGuard.Reason,
        Figures = Throughput.None,
    };

    private SubtaskView WithoutWorker(ProgressRecord? last, bool hasBegun, bool isDisabled)
    {
        if (last is { IsFinished: true })
        {
            return this with { Stage = Stage.Finished, Health = HealthState.Finished, Reason = "" };
        }

        // Not its last stage: a script that looks for "running" must not find it.
        return this with
        {
            Stage = !hasBegun && Worker is "" ? Stage.New : Stage.Paused,
            Health = isDisabled || Wanted is not Stage.Running ? HealthState.Paused : HealthState.NoWorker,
            Reason = Worker is "" ? Reason : $"{Worker} is offline",
        };
    }

    private static DateTimeOffset? TimeOf(long unixMilliseconds) =>
        unixMilliseconds == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(unixMilliseconds);

    private static double? PercentOf(ReportRecord report) => report switch
    {
        { Figures.IsCaughtUp: true } or { Figures.IsCaughtUp: false, Stage: Stage.Finished } => 100,
        { Figures: { CopyRows: { } rows, CopyTotal: > 0 and { } total } } => Math.Floor(1000.0 * rows / total) / 10,
        { BytesKnown: > 0 } => Math.Floor(1000.0 * report.BytesDone / report.BytesKnown) / 10,
        _ => null,
    };

    private static TimeSpan? DelayOf(ReportRecord report, DateTimeOffset now) => report switch
    {
        { Figures.IsCaughtUp: true } => TimeSpan.Zero,
        { Figures.IsCaughtUp: false, Stage: Stage.Finished } => null,
        { Figures.IsCaughtUp: null, BytesKnown: > 0 } when report.BytesDone >= report.BytesKnown => TimeSpan.Zero,
        { LastEventAt: 0 } => null,
        _ => now - DateTimeOffset.FromUnixTimeMilliseconds(report.LastEventAt) is var delay && delay > TimeSpan.Zero
            ? delay
            : TimeSpan.Zero,
    };
}
