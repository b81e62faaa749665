using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Runs at the leader: scheduler, pessimist, optimist and membership, in this order, on the same snapshot
/// (M1).</summary>
/// <remarks>
/// <para>
/// <b>Start.</b> One component more in each tick: a tick begins when all groups of the one before have settled, so
/// a component begins on what the ones before it have repaired. Commands wait until all have begun.
/// </para>
/// <para>
/// <b>Failure.</b> What a component throws is its own affair: it is called again later and later, commands for it are
/// refused with AO-MST-4305, and everything else goes on. A leader that cannot begin within
/// <see cref="MigrationOptions.StartTimeout"/>, or may not write for longer, makes way for another member; one that
/// does not get here, because the store holds its groups, is seen by <see cref="MasterGuardActor"/>.
/// </para>
/// </remarks>
internal sealed class MasterReactor : IReactor, IDisposable
{
    private readonly DmKeys _keys;
    private readonly MigrationOptions _options;
    private readonly MasterWatch _watch;
    private readonly ImmutableArray<ComponentSlot> _slots;
    private readonly CommandDesk _desk;
    private readonly MasterPatience _patience;
    private readonly ProgressKeeper _progress;
    private readonly FailureJournal _failures;
    private long _firstRevision;
    private TimeSpan _began;
    private int _started;

    /// <param name="keys">The keys of the cluster.</param>
    /// <param name="options">How it behaves.</param>
    /// <param name="watch">Told what happens; it ends with the reactor.</param>
    /// <param name="components">In the order in which they begin and decide.</param>
    public MasterReactor(
        DmKeys keys, MigrationOptions options, MasterWatch watch, params ReadOnlySpan<IComponent> components)
    {
        (_keys, _options, _watch) = (keys, options, watch);
        _slots = [.. components.ToArray().Select(component => new ComponentSlot(component))];
        _desk = new CommandDesk(keys);
        _patience = new MasterPatience(options.StartTimeout);
        _progress = new ProgressKeeper(keys);
        _failures = new FailureJournal(keys);
    }

    /// <inheritdoc/>
    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        if (_firstRevision == 0)
        {
            (_firstRevision, _began) = (snapshot.Revision, context.Elapsed);
        }

        bool isStarting = _started < _slots.Length;
        if (_patience.IsOver(context.Settled, context.Elapsed)
            || (isStarting && context.Elapsed - _began > _options.StartTimeout))
        {
            _watch.MakeWay(isStarting);
            return TickResult.Finish();
        }

        _started = Math.Min(_started + 1, _slots.Length);
        ImmutableArray<ComponentSlot> running = _slots[.._started];
        ImmutableArray<MasterTick> ticks = [.. running.Select(slot => TickOf(slot.Name, snapshot, context))];
        var groups = ImmutableArray.CreateBuilder<PatchGroup>();
        ImmutableHashSet<string> touched = [with(StringComparer.Ordinal)];
        if (_started == _slots.Length)
        {
            (ImmutableArray<PatchGroup> answers, touched) = _desk.Decide(snapshot, context, running, ticks);
            groups.AddRange(answers);
        }

        TimeSpan? again = isStarting ? Limits.AtOnce : _desk.Again;
        foreach ((ComponentSlot slot, MasterTick tick) in running.Zip(ticks))
        {
            ComponentPlan plan = slot.Reconcile(tick.Touching(touched), context.Elapsed);
            groups.AddRange(plan.Groups);
            again = Sooner(again, plan.Again);
        }

        (ImmutableArray<PatchGroup> progress, TimeSpan? nextSweep) = _progress.Keep(snapshot, context.Elapsed);
        groups.AddRange(progress);
        again = Sooner(again, nextSweep);
        groups.AddRange(_failures.Note(TickOf(FailureJournal.Name, snapshot, context)));
        groups.AddRange(Housekeeping.Trim(_keys, snapshot, context));
        ImmutableArray<Effect> effects = _watch.Observe(snapshot, _slots, isReady: !isStarting);
        return new TickResult.Continue(groups.DrainToImmutable()) { RequeueAfter = again, Effects = effects };
    }

    /// <inheritdoc/>
    public void Dispose() => _watch.Dispose();

    private static TimeSpan? Sooner(TimeSpan? one, TimeSpan? other) =>
        one is null ? other : other is null || one < other ? one : other;

    private MasterTick TickOf(string component, Snapshot snapshot, TickContext context)
    {
        string prefix = $"{component}/";
        return new MasterTick(component, _keys, snapshot, _options)
        {
            Now = context.Now,
            Term = context.Fence?.CreateRevision ?? 0,
            FirstRevision = _firstRevision,
            Settled =
            [
                .. from settled in context.Settled
                   where settled.Name.StartsWith(prefix, StringComparison.Ordinal)
                   select settled with { Name = settled.Name[prefix.Length..] },
            ],
        };
    }
}
