using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Schedules;

namespace ActorOrchestrator.Configuration;

/// <summary>What must hold of schedules. Pure.</summary>
internal static class ScheduleRules
{
    public static IEnumerable<OptionFault> FaultsOf(OrchestratorOptions options) =>
    [
        .. from schedule in options.Schedules
           from fault in FaultsOf(schedule)
           select new OptionFault("AO-CFG-0001", $"The schedule \"{schedule.Name}\": {fault}"),
        .. from same in OptionRules.Twice(options.Schedules.Select(schedule => schedule.Name))
           select new OptionFault("AO-CFG-0005", $"Several schedules are called {same}. Rename all but one."),
        .. from name in options.RemovedSchedules
           let fault = JobRules.FaultOfName(name)
           where fault is not null
           select new OptionFault("AO-CFG-0001", $"RemoveSchedule(\"{name}\"): {fault}"),
        .. from schedule in options.Schedules
           where options.RemovedSchedules.Contains(schedule.Name)
           select new OptionFault(
               "AO-CFG-0001", $"The schedule {schedule.Name} is both added and removed. Delete one of the calls."),
    ];

    private static IEnumerable<string> FaultsOf(ScheduleDefinition schedule)
    {
        if (JobRules.FaultOfName(schedule.Name) is { } badName)
        {
            yield return badName;
        }

        if (FaultOfTimetable(schedule) is { } badTimetable)
        {
            yield return badTimetable;
        }

        ScheduleOptions options = schedule.Options;
        if (!Enum.IsDefined(options.Missed) || !Enum.IsDefined(options.Overlap))
        {
            yield return $"Missed = {options.Missed}, Overlap = {options.Overlap}. Allowed: the named values.";
        }

        if (options.MaxAttempts < 1)
        {
            yield return $"MaxAttempts = {options.MaxAttempts}. Allowed: 1 or more.";
        }

        if (options.RetryDelay is { TotalMilliseconds: < 1 } or { TotalDays: > 1 })
        {
            yield return $"RetryDelay = {options.RetryDelay}. Allowed: 1 millisecond to 1 day.";
        }

        if (options.Timeout is { TotalMilliseconds: < 1 } or { TotalDays: > 30 })
        {
            yield return $"Timeout = {options.Timeout}. Allowed: 1 millisecond to 30 days, or null for no limit.";
        }

        if (options.StopTimeout is { TotalMilliseconds: < 1 } or { TotalMinutes: > 10 })
        {
            yield return $"StopTimeout = {options.StopTimeout}. Allowed: 1 millisecond to 10 minutes.";
        }
    }

    private static string? FaultOfTimetable(ScheduleDefinition schedule)
    {
        try
        {
            _ = CronTimetable.Parse(schedule.Expression, schedule.TimeZone);
            return null;
        }
        catch (FormatException fault)
        {
            return fault.Message;
        }
    }
}
