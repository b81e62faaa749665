using System.Text.Json.Nodes;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Schedule;

/// <summary><c>ao schedule show</c>.</summary>
internal sealed class ScheduleShow() : ScheduleVerb(
    "show", "Shows a schedule and its last 20 runs; exits with 5 if it has failed or cannot run.")
{
    /// <inheritdoc/>
    protected override Task<int> RunAsync(
        Call call, ScheduleClient schedules, ScheduleStatus schedule, CancellationToken stop)
    {
        (Column Column, object? Value)[] facts =
        [
            ("schedule", schedule.Name), ("state", Values.Word(schedule.Phase())), ("expression", schedule.Expression),
            ("timeZone", schedule.TimeZone), ("nextRun", schedule.NextRunAt), ("runningSince", schedule.RunningSince),
            ("member", schedule.Member), ("reason", Values.Some(schedule.Reason)), ("runDue", schedule.RunDueAt),
            ("attempt", schedule.Attempt), ("failingSince", schedule.FailingSince),
            ("unsentCommands", schedule.UnsentCommands > 0 ? schedule.UnsentCommands : null),
        ];
        if (call.Settings.Output is OutputFormat.Table)
        {
            var report = Report.One([.. facts.Where(fact => fact.Value is not null)]);
            ImmutableArray<string> stackTrace = [.. schedule.StackTrace?.ReplaceLineEndings("\n").Split('\n') ?? []];
            call.Print(report with { Lines = schedule.History.IsEmpty ? stackTrace : stackTrace.Add("") });
            call.Print(HistoryForPeople(schedule.History));
        }
        else
        {
            var report = Report.One([.. facts]);
            JsonNode document = JsonText.Document(report);
            document["history"] = JsonText.Document(HistoryForPrograms(schedule.History));
            call.Print(report with { Document = document });
        }

        return Task.FromResult(schedule.NeedsAttention() ? ExitCodes.Unhealthy : ExitCodes.Done);
    }

    private static Report HistoryForPeople(ImmutableArray<ScheduleRunRecord> history) => new(
        ["due", "outcome", new("took", "s"), "member", new("details", IsLong: true)],
        [
            .. history.Select(run => new Row(
                run.DueAt, Values.Word(run.Outcome), run.EndedAt - run.StartedAt, run.Member,
                Values.Some(run.Details()))),
        ]);

    private static Report HistoryForPrograms(ImmutableArray<ScheduleRunRecord> history) => new(
        ["dueAt", "outcome", "startedAt", "endedAt", "member", "attempts", "skipped", "isManual", "error"],
        [
            .. history.Select(run => new Row(
                run.DueAt, Values.Word(run.Outcome), run.StartedAt, run.EndedAt, run.Member, run.Attempts, run.Skipped,
                run.IsManual, run.Error)),
        ]);
}
