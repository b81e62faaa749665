using ActorOrchestrator.Activations;

namespace ActorOrchestrator.Schedules;

/// <summary>Records in a schedule's checkpoint what has become of its commands, and when they are tried again. Pure.
/// </summary>
internal static class OutboxPlanner
{
    public const int MaxCommands = 250_000;
    public const long MaxBytes = 64 * 1024 * 1024;

    private static readonly TimeSpan MinDelay = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(10);

    /// <summary>The outbox has so many commands, and they are tried at once.</summary>
    public static ScheduleState SendNow(ScheduleState state, int count, long bytes, DateTimeOffset now) => state with
    {
        Outbox = count == 0
            ? null
            : new OutboxSummary(count, now, state.Outbox?.RefusedSince, state.Outbox?.Error, bytes),
    };

    /// <summary>So many commands are left after a refusal. Each delay doubles the time that they have waited.</summary>
    public static ScheduleState SendLater(
        ScheduleState state, int count, long bytes, string refusal, DateTimeOffset now)
    {
        DateTimeOffset since = state.Outbox?.RefusedSince ?? now;
        DateTimeOffset sendAt = now.AddTicks(Math.Clamp((now - since).Ticks, MinDelay.Ticks, MaxDelay.Ticks));
        return state with { Outbox = new OutboxSummary(count, sendAt, since, Shorten(refusal), bytes) };
    }

    /// <summary>Counts a command whose job does not exist in the record of its run.</summary>
    public static ScheduleState Drop(ScheduleState state, OutboxCommand command)
    {
        return state with { History = [.. state.History.Select(run => IsSender(run) ? Count(run) : run)] };

        bool IsSender(ScheduleRunRecord run) =>
            run.DueAt == command.DueAt && run.Outcome is ScheduleRunOutcome.Succeeded;

        ScheduleRunRecord Count(ScheduleRunRecord run)
        {
            string commands = ListText.CountOf(run.DroppedCommands + 1, "command");
            return run with
            {
                DroppedCommands = run.DroppedCommands + 1,
                Error = Shorten($"dropped {commands} for jobs that do not exist, such as {command.Message.To}"),
            };
        }
    }

    private static string Shorten(string text) => ExceptionChain.Truncate(text, SchedulePlanner.MaxErrorLength);
}
