using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Views;

namespace ActorOrchestrator.Cli.Commands.Schedule;

/// <summary><c>ao schedule delete</c>.</summary>
internal sealed class ScheduleDelete : ScheduleVerb
{
    public ScheduleDelete()
        : base("delete", "Removes a schedule with its history.") => Aliases.Add("remove");

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(
        Call call, ScheduleClient schedules, ScheduleStatus schedule, CancellationToken stop)
    {
        string effect = schedule.Deletion();
        if (!await call.ConfirmAsync(ReportOf(schedule, "preview", effect), stop))
        {
            return ExitCodes.Done;
        }

        try
        {
            await schedules.DeleteAsync(schedule.Name, call.Shell.Time, call.Settings.Timeout, stop);
        }
        catch (JobException held) when (held is { IsOutcomeUnknown: true, InnerException: not EtcdException })
        {
            throw new CliException(
                "AO-CLI-9205", $"The deletion is stored, and the schedule {schedule.Name} has not stopped yet.",
                "Run `ao schedule show`, or wait longer with --timeout.", ExitCodes.StillGoing);
        }

        return call.Print(ReportOf(schedule, "done", effect) with { Sentence = UserText.Escape(effect) });
    }
}
