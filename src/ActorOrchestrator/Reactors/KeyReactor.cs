using System.Runtime.ExceptionServices;
using ActorOrchestrator.Reactors;

namespace ActorOrchestrator;

/// <summary>
/// A reactor that reconciles one key at a time: those that have changed, and those that were requeued. The cost of a
/// tick therefore depends on the number of changes, not on the number of keys.
/// </summary>
/// <remarks>
/// <para>
/// <b>Keys do not delay each other.</b> A key whose group was refused, or whose <see cref="Reconcile"/> threw, is
/// retried when it changes, or after a backoff that grows from a second to a minute. The exception appears in the log,
/// the events and the quarantine under the name <c>{reactor}/{id}</c>.
/// </para>
/// <para>
/// <b>When it ticks.</b> On changes and when a key is due; otherwise once a minute, unless
/// <see cref="AdvancedReactorOptions.IdleTickInterval"/> is set. The rules of <see cref="IReactor"/> apply: it only
/// computes. </para>
/// <para>
/// <b>Order.</b> Keys that have changed go first, then those that were requeued, then the sweep over all keys with
/// which each tenure begins. Each kind gets a few milliseconds of a tick. While keys are left, the next tick follows at
/// once, whatever <see cref="ReactorOptions.TickInterval"/> says.
/// </para>
/// <para><b>When the process stops.</b> It waits only for keys that are due within a second.</para>
/// </remarks>
/// <example>
/// <code>
/// sealed class Planner() : KeyReactor&lt;string, Schedule&gt;(Cron.Schedules)
/// {
///     protected override KeyResult Reconcile(string id, Schedule value, Snapshot snapshot, TickContext context) =>
///         value.Next &lt;= context.Now
///             ? KeyResult.Commit(PatchGroup.Named($"run/{id}").Mutate(Cron.Runs, id, _ => Patch.Set(context.Now)))
///             : KeyResult.Done.Again(value.Next - context.Now);
/// }
/// </code>
/// </example>
/// <typeparam name="TId">The id of a key.</typeparam>
/// <typeparam name="TValue">Its value.</typeparam>
public abstract class KeyReactor<TId, TValue> : IReactor, IKeyReactor
    where TId : notnull, ISpanParsable<TId>
{
    // For each of the three kinds of work. Together they stay below what a tick may return.
    private const int MaxGroups = 3_000;

    // A change waits for the tick that is running, so ticks are short. One that writes also pays for round trips to
    // etcd, and takes more keys to spread that cost.
    private static readonly TimeSpan ReadBudget = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan WriteBudget = TimeSpan.FromMilliseconds(50);

    private static readonly TimeSpan Never = TimeSpan.FromDays(36_500);

    private readonly KeyFamily<TId, TValue> _keys;
    private readonly DueKeys<TId> _changed = new();
    private readonly DueKeys<TId> _due = new();
    private readonly Dictionary<TId, int> _failures = [];
    private readonly Dictionary<TId, Look> _looks = [];
    private ImmutableHashSet<(string Id, long Registered)> _members = [];
    private KeySweep<TId>? _sweep;
    private bool _needsSweep;
    private bool _isWarm;

    /// <param name="keys">
    /// The keys to reconcile. Changes to other keys can trigger them too, see <see cref="Affected"/>.
    /// </param>
    protected KeyReactor(KeyFamily<TId, TValue> keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        _keys = keys;
    }

    /// <summary>
    /// Whether all keys are reconciled when a member joins or leaves. A member that returns under its old name counts
    /// as having left and joined.
    /// </summary>
    /// <value>The default is false.</value>
    protected virtual bool FollowsMembers => false;

    /// <inheritdoc/>
    public TickResult Tick(Snapshot snapshot, TickContext context)
    {
        ArgumentNullException.ThrowIfNull(snapshot);
        ArgumentNullException.ThrowIfNull(context);
        Learn(context);
        Notice(snapshot, context.Elapsed);

        var groups = ImmutableArray.CreateBuilder<PatchGroup>();
        Work(_changed.Take(context.Elapsed), snapshot, context, groups);
        Work(_due.Take(context.Elapsed), snapshot, context, groups);
        Work(_sweep?.Take() ?? [], snapshot, context, groups);
        _sweep = _sweep is { IsOver: false } ? _sweep : null;

        bool hasBacklog = _changed.Next is not null || _due.Next <= context.Elapsed || _sweep is not null
            || _needsSweep;
        TimeSpan? wait = hasBacklog ? TimeSpan.Zero : _due.Next - context.Elapsed;
        return new TickResult.Continue(groups.DrainToImmutable())
        {
            HasBacklog = hasBacklog,
            RequeueAfter = wait is { } left && !(context.Draining && left > Limits.DrainWait) ? Later(left) : null,
        };
    }

    /// <summary>Decides what to change because of one key.</summary>
    /// <param name="id">The key.</param>
    /// <param name="value">Its value.</param>
    /// <param name="snapshot">All keys of the prefix at the same revision.</param>
    /// <param name="context">Everything that is not in the snapshot.</param>
    protected abstract KeyResult Reconcile(TId id, TValue value, Snapshot snapshot, TickContext context);

    /// <summary>Decides what to change because a key is gone.</summary>
    /// <remarks>A key that vanishes while there is no leader is not reported to the next one.</remarks>
    /// <inheritdoc cref="Reconcile" path="/param"/>
    /// <returns>The default is <see cref="KeyResult.Done"/>.</returns>
    protected virtual KeyResult Removed(TId id, Snapshot snapshot, TickContext context) => KeyResult.Done;

    /// <summary>The ids to reconcile when a key of another family changes, such as the schedule of a run.</summary>
    /// <param name="change">What has changed.</param>
    /// <param name="snapshot">All keys as they are now.</param>
    /// <returns>The default is none.</returns>
    protected virtual IEnumerable<TId> Affected(KeyChange change, Snapshot snapshot) => [];

    // A reactor may not answer a time of nothing.
    private static TimeSpan Later(TimeSpan left) =>
        TimeSpan.FromTicks(Math.Clamp(left.Ticks, TimeSpan.TicksPerMillisecond, TimeSpan.TicksPerDay));

    /// <summary>Learns what has become of the groups of the last tick: all have settled.</summary>
    // TimeSpan.MaxValue is a way to say "never", and must not overflow.
    private static TimeSpan After(TimeSpan now, TimeSpan time) => now + (time < Never ? time : Never);

    private void Learn(TickContext context)
    {
        HashSet<string> refused =
        [
            with(StringComparer.Ordinal),
            .. context.Settled
                .Where(settled => settled.Outcome is not (GroupOutcome.Committed or GroupOutcome.Unchanged))
                .Select(settled => settled.Name),
        ];
        foreach ((TId id, Look look) in _looks)
        {
            if (look.Result.Groups.Any(group => refused.Contains(group.Name)))
            {
                _failures[id] = _failures.GetValueOrDefault(id) + 1;
                continue; // It is due already, in case that nobody would have told.
            }

            _failures.Remove(id);
            if (look.Result.RequeueAfter is { } time)
            {
                _due.Set(id, After(look.At, time));
            }
            else
            {
                _due.Remove(id);
            }
        }

        _looks.Clear();
    }

    private void Notice(Snapshot snapshot, TimeSpan now)
    {
        ImmutableHashSet<(string, long)> members = FollowsMembers
            ? [.. snapshot.Members.Select(member => (member.Id, member.CreateRevision))]
            : [];
        _needsSweep |= !members.SetEquals(_members);
        _members = members;

        // One that takes the place of another which threw is told the latest changes only, and must see all keys too.
        if (!_isWarm || snapshot.Changes.IsInitial)
        {
            (_isWarm, _needsSweep) = (true, false);
            _sweep = new KeySweep<TId>(IdsOf(ChangeSet.Initial(snapshot.Keys), snapshot));
        }
        else if (_needsSweep && _sweep is null)
        {
            // Not before the last one is over: members that come and go would keep it from ever reaching its end.
            _needsSweep = false;
            _sweep = new KeySweep<TId>(snapshot.All(_keys).Select(entry => entry.Key));
        }

        foreach (TId id in snapshot.Changes.IsInitial ? [] : IdsOf(snapshot.Changes, snapshot))
        {
            _changed.Add(id, now);
        }
    }

    private IEnumerable<TId> IdsOf(ChangeSet changes, Snapshot snapshot)
    {
        foreach (KeyChange change in changes)
        {
            if (_keys.TryParse(change.Key, out TId? own))
            {
                yield return own;
                continue;
            }

            foreach (TId id in Affected(change, snapshot))
            {
                yield return id;
            }
        }
    }

    /// <summary>Reconciles one id at least, and more while the budget lasts.</summary>
    private void Work(
        IEnumerable<TId> ids, Snapshot snapshot, TickContext context, ImmutableArray<PatchGroup>.Builder groups)
    {
        long began = context.Clock?.GetTimestamp() ?? 0;
        int before = groups.Count;
        foreach (TId id in ids)
        {
            groups.AddRange(LookAt(id, snapshot, context));
            int added = groups.Count - before;
            if (added >= MaxGroups || context.Clock?.GetElapsedTime(began) >= (added > 0 ? WriteBudget : ReadBudget))
            {
                return;
            }
        }
    }

    private ImmutableArray<PatchGroup> LookAt(TId id, Snapshot snapshot, TickContext context)
    {
        // Whatever else has asked for this id is served too: twice in a tick, its groups would have one name.
        _changed.Remove(id);
        _due.Remove(id);
        _sweep?.Skip(id);

        KeyResult result = Try(id, snapshot, context);
        if (!result.Groups.IsEmpty)
        {
            TimeSpan pause = Backoff.Doubled(Limits.FaultFirst, Limits.FaultLast, _failures.GetValueOrDefault(id));
            _due.Set(id, context.Elapsed + pause);
            _looks[id] = new Look(context.Elapsed, result);
            return result.Groups;
        }

        _failures.Remove(id);
        if (result.RequeueAfter is { } time)
        {
            _due.Set(id, After(context.Elapsed, time));
        }

        return [];
    }

    private KeyResult Try(TId id, Snapshot snapshot, TickContext context)
    {
        try
        {
            return snapshot.Get(_keys, id) switch
            {
                Lookup<TValue>.Found found => Reconcile(id, found.Value, snapshot, context),
                Lookup<TValue>.Absent => Removed(id, snapshot, context),
                _ => KeyResult.Done, // Its value cannot be read: it is in quarantine until it changes.
            } ?? throw new InvalidOperationException("The reactor returned null. Return KeyResult.Done.");
        }
        catch (Exception fault)
        {
            // A group that throws is told to people, and set aside: so is the key.
            return KeyResult.Commit(PatchGroup.Named(NameOf(id)).Require(_keys, id, _ =>
            {
                ExceptionDispatchInfo.Throw(fault);
                return Requirement.Met;
            }));
        }
    }

    private string NameOf(TId id)
    {
        string name = $"{GetType().Name}/{id}";
        return name.Length <= Limits.GroupNameBytes / 4 ? name : name[..(Limits.GroupNameBytes / 4)];
    }

    /// <summary>What a key was answered, until its groups have settled.</summary>
    private readonly record struct Look(TimeSpan At, KeyResult Result);
}

/// <summary>A reactor that needs no ticks without changes.</summary>
internal interface IKeyReactor;
