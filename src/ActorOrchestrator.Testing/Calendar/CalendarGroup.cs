using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Keys.Snapshots;

namespace ActorOrchestrator.Testing.Calendar;

/// <summary>The members that share their jobs.</summary>
/// <param name="Range">Has all keys of these jobs.</param>
/// <param name="Keys">Names them.</param>
/// <param name="Members">At least one.</param>
internal sealed record CalendarGroup(KeyRange Range, JobKeys Keys, CalendarMember[] Members)
{
    private RunnableJobs? _runnable;

    public static CalendarGroup[] Of(IEnumerable<OrchestratorSetting> connected) =>
    [
        .. connected.Where(setting => setting.Options.HasJobs)
            .GroupBy(setting => setting.Reserved.Root, setting => new CalendarMember(setting), StringComparer.Ordinal)
            .Select(same => new CalendarGroup(KeyRange.Prefix($"{same.Key}jobs/"), new JobKeys(same.Key), [.. same])),
    ];

    public RunnableJobs RunnableIn(KeyMap stored)
    {
        if (_runnable is null || !_runnable.IsCurrent(stored))
        {
            _runnable = new RunnableJobs(this, stored);
        }

        return _runnable;
    }
}
