using ActorOrchestrator.Cli.Commands.Job;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Schedule;

/// <summary><c>ao schedule list</c>.</summary>
internal sealed class ScheduleList() : JobVerb(
    "list", "Lists the schedules with their next and last runs; exits with 5 if one has failed or cannot run.",
    "ao schedule list --root /app/")
{
    /// <inheritdoc/>
    protected override async Task<int> RunAsync(Call call, IEtcdClient etcd, JobClient jobs, CancellationToken stop)
    {
        ImmutableArray<ScheduleStatus> schedules = await new ScheduleClient(etcd, call.Settings.Root).ListAsync(stop);
        if (schedules.IsEmpty)
        {
            await RequireRootAsync(call, etcd, stop);
        }

        call.Print(new Report(
            ["schedule", "state", "nextRun", "lastRun", "outcome", "expression", "timeZone"],
            [.. schedules.Select(RowOf)])
        {
            Note = schedules.IsEmpty ? $"There are no schedules under {call.Settings.Root}." : null,
        });
        return schedules.Any(schedule => schedule.NeedsAttention()) ? ExitCodes.Unhealthy : ExitCodes.Done;
    }

    private static Row RowOf(ScheduleStatus schedule)
    {
        ScheduleRunRecord? last = ScheduleAlerts.LastRunOf(schedule);
        string? outcome = last is null ? null : Values.Word(last.Outcome);
        return new Row(
            schedule.Name, Values.Word(schedule.Phase()), schedule.NextRunAt, last?.EndedAt,
            schedule.FailingSince is null ? outcome : "retrying", schedule.Expression, schedule.TimeZone);
    }
}
