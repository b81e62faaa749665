using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys;

namespace ActorOrchestrator.Testing.Calendar;

/// <summary>A process that runs and reaches etcd, as far as a <see cref="CalendarView"/> needs to know it.</summary>
internal sealed record CalendarMember(OrchestratorSetting Setting)
{
    public string Id => Setting.MemberId;

    public bool IsDeclaringJobs => !Setting.DeclaredJobsStored.Task.IsCompleted;

    public bool CanRun(string path, JobSpec spec) =>
        Setting.Options.Jobs.Find(one => one.Name.Equals(JobAddress.FromPath(path).Kind, StringComparison.Ordinal))
            is { IsClient: false } kind
        && kind.Options.Capacity >= spec.Weight && kind.Options.Labels.IsSupersetOf(spec.Needs ?? []);

    public ScheduleDefinition? FindSchedule(string name) =>
        Setting.Options.Schedules.Find(one => one.Name.Equals(name, StringComparison.Ordinal));
}
