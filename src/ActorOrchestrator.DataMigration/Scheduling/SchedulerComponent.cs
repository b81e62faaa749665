using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Commands;
using ActorOrchestrator.DataMigration.Scheduling.Operations;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>The part of the master that decides which worker serves which source, and what its tasks are to do.
/// </summary>
/// <remarks>It remembers nothing but that there was nothing to do: all else is in the store. It has to see each tick
/// from its first one on, since it asks what has changed in between.</remarks>
internal sealed class SchedulerComponent : IComponent
{
    private SchedulerView? _view;
    private bool _isQuiet;
    private int _ruled;
    private DateTimeOffset? _due;
    private DateTimeOffset _plannedAt;

    public string Name => "sch";

    public Ruling? Rule(MigrationCommand command, MasterTick tick)
    {
        if (command is MigrationCommand.Unlock)
        {
            return null;
        }

        return new CommandRules(tick, ViewOf(tick), ++_ruled).Rule(command);
    }

    public ComponentPlan Reconcile(MasterTick tick)
    {
        // A wall clock that was put back may have ended a wait, see StoredDeadline.
        if (_isQuiet && _ruled == 0 && !(_due <= tick.Now) && tick.Now >= _plannedAt
            && !SchedulerView.HasChanged(tick.Keys, tick.Snapshot.Changes))
        {
            return new ComponentPlan([], _due - tick.Now);
        }

        (_isQuiet, _plannedAt) = (false, tick.Now);
        SchedulerView view = ViewOf(tick);
        var pass = new Reconcile(tick, view);
        (ImmutableArray<PatchGroup> steps, DateTimeOffset? deadline) = new OperationSteps(tick, view, pass.Board).Run();
        (ImmutableArray<PatchGroup> groups, DateTimeOffset? until) = pass.Run();

        // What a command of this tick has touched was left out, and nothing else may change afterwards.
        _isQuiet = steps.IsEmpty && groups.IsEmpty && deadline is null && _ruled == 0;
        _due = deadline is null || until < deadline ? until : deadline;
        (_ruled, _view) = (0, null);
        return new ComponentPlan([.. steps, .. groups], _due is { } due ? Later(due - tick.Now) : null);
    }

    private static TimeSpan Later(TimeSpan wait) => wait > Limits.AtOnce ? wait : Limits.AtOnce;

    // Commands and the pass of one tick share it.
    private SchedulerView ViewOf(MasterTick tick) =>
        _view = _view?.Snapshot == tick.Snapshot ? _view : SchedulerView.Of(tick.Keys, tick.Snapshot);
}
