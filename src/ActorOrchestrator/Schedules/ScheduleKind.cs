using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys.Json;

namespace ActorOrchestrator.Schedules;

/// <summary>Turns the schedules of a process into declared jobs of one built-in kind.</summary>
/// <remarks>A job needs its own name as a label, so it runs only where its code is. The expression is not in the job's
/// value: any process writes that when it starts, including an old one during a deploy.</remarks>
internal static class ScheduleKind
{
    // After its token has fired, a run has this long to end before its job counts as lost.
    private static readonly TimeSpan CancellationGrace = TimeSpan.FromSeconds(5);

    /// <summary>Completes options that were checked.</summary>
    public static void AddTo(OrchestratorOptions options, Func<OrchestratorSetting> setting)
    {
        if (options.Schedules.Count == 0 || options.Jobs.Exists(kind => kind.Name is ScheduleDefinition.Kind))
        {
            return;
        }

        var schedules = options.Schedules.ToDictionary(schedule => schedule.Name, StringComparer.Ordinal);
        TimeSpan stopTimeout = schedules.Values.Max(schedule => schedule.Options.StopTimeout);
        options.AddMessage(ScheduleDue.TypeName, OwnJson.Of(ScheduleJson.Default.ScheduleDue));
        options.AddMessage(ScheduleRunNow.TypeName, OwnJson.Of(ScheduleJson.Default.ScheduleRunNow));
        options.AddMessage(ScheduleRetry.TypeName, OwnJson.Of(ScheduleJson.Default.ScheduleRetry));
        options.AddJobs<ScheduleValue, ScheduleState>(
            ScheduleDefinition.Kind, FollowAsync, Configure, ScheduleState.Codec);

        void Configure(JobOptions<ScheduleValue> jobs)
        {
            jobs.Codec = OwnJson.Of(JobJson.Default.ScheduleValue);
            jobs.Lifetime = JobLifetime.Continuous;
            jobs.Needs = static value => [value.Name];
            jobs.Labels.UnionWith(schedules.Keys);
            jobs.StopTimeout = stopTimeout + CancellationGrace;

            // Either would interrupt a run for nothing.
            (jobs.Balance, jobs.RestartOnChange) = (false, false);
            foreach (string name in schedules.Keys)
            {
                jobs.Declare(name, new ScheduleValue(name, options.Advanced.BuildId));
            }
        }

        // A process also gets the assignments of an earlier program with its member id, until the leader moves them.
        Task FollowAsync(IJob<ScheduleValue, ScheduleState> job) =>
            schedules.TryGetValue(job.Id, out ScheduleDefinition? schedule)
                ? new ScheduleRunner(job, schedule, setting(), stopTimeout).FollowAsync()
                : Task.Delay(Timeout.InfiniteTimeSpan, job.Time, job.Stopping);
    }
}
