using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Dashboard.Api;

namespace ActorOrchestrator.Cli.Commands.Schedule;

/// <summary><c>ao schedule run</c>, <c>pause</c> and <c>resume</c>.</summary>
internal class ScheduleCommand(ScheduleOrder order, string what) : ScheduleVerb(Values.Word(order), what)
{
    protected virtual DateTimeOffset? DueAtOf(Call call) => null;

    /// <inheritdoc/>
    protected override async Task<int> RunAsync(
        Call call, ScheduleClient schedules, ScheduleStatus schedule, CancellationToken stop)
    {
        var change = new ScheduleChange(schedule, order, DueAtOf(call));
        if (change.Refusal is { } why)
        {
            throw new CliException(ScheduleChange.RefusalCode, why);
        }

        bool asks = order is ScheduleOrder.Pause || call.Settings.DryRun;
        if (asks && !await call.ConfirmAsync(ReportOf(schedule, "preview", change.Effect), stop))
        {
            return ExitCodes.Done;
        }

        await change.SendAsync(schedules, stop);
        return call.Print(
            ReportOf(schedule, "requested", change.Effect) with { Sentence = UserText.Escape(change.Effect) });
    }
}
