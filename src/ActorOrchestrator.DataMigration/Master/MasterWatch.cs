using System.Diagnostics.Metrics;
using ActorOrchestrator.DataMigration.Commands;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Scheduling;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;
using ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

namespace ActorOrchestrator.DataMigration.Master;

/// <summary>Tells people what the leader sees and does, for one tenure.</summary>
/// <remarks>What is measured is counted when somebody reads it, of the last snapshot: it costs the ticks nothing.
/// </remarks>
internal sealed partial class MasterWatch : IDisposable
{
    private readonly DmKeys _keys;
    private readonly MigrationOptions _options;
    private readonly TimeProvider _time;
    private readonly Meter _meter = new("ActorOrchestrator");
    private readonly HashSet<string> _degraded = new(StringComparer.Ordinal);
    private volatile Snapshot? _last;
    private bool _isReady;

    /// <summary>Notes a tick.</summary>
    /// <returns>What is to be logged, once the tick has been carried out.</returns>
    public ImmutableArray<Effect> Observe(Snapshot snapshot, ImmutableArray<ComponentSlot> slots, bool isReady)
    {
        _last = snapshot;
        var news = ImmutableArray.CreateBuilder<Effect>();
        if (isReady && !_isReady)
        {
            _isReady = true;
            news.Add(new Effect(() => Leading(snapshot.Revision)));
        }

        foreach (ComponentSlot slot in slots)
        {
            if (slot.Fault is { } fault ? _degraded.Add(slot.Name) : _degraded.Remove(slot.Name))
            {
                news.Add(new Effect(slot.Fault is null
                    ? () => Recovered(slot.Name)
                    : () => Degraded("AO-MST-4305", slot.Name, slot.Fault)));
            }
        }

        news.AddRange(NewDecisions(snapshot).Select(entry => new Effect(() => Decided(entry.Subject, entry.Cause))));
        return news.DrainToImmutable();
    }

    /// <summary>Notes that another member should lead. There is no later moment to log it.</summary>
    public void MakeWay(bool isStarting) => Retired(
        "AO-MST-4304", isStarting ? "it cannot start" : "etcd does not allow it to write");

    /// <inheritdoc/>
    public void Dispose() => _meter.Dispose();

    private static Measurement<long> Count(long count, params ReadOnlySpan<(string Name, string Value)> tags) =>
        new(count, [.. tags.ToArray().Select(tag => KeyValuePair.Create(tag.Name, (object?)tag.Value))]);

    // Workers log their own failures.
    private IEnumerable<JournalRecord> NewDecisions(Snapshot snapshot)
    {
        foreach (KeyChange change in snapshot.Changes)
        {
            if (!change.IsInitial && _keys.Journal.TryParse(change.Key, out string? id)
                && snapshot.ValueOf(_keys.Journal, id) is { Component: not FailureJournal.Name } entry)
            {
                yield return entry;
            }
        }
    }

    private IEnumerable<Measurement<long>> Sources()
    {
        if (_last is not { } last)
        {
            return [];
        }

        long all = last.All(_keys.Sources).LongCount();
        long served = last.All(_keys.Serving).LongCount();
        return [Count(served, ("stage", "served")), Count(all - served, ("stage", "waiting"))];
    }

    private IEnumerable<Measurement<long>> Subtasks() => _last is not { } last
        ? []
        : last.All(_keys.Reports)
            .Where(report => !report.Key.Subtask.IsRelay)
            .CountBy(report => report.Value.Stage)
            .Select(stage => Count(stage.Value, ("stage", $"{stage.Key}".ToLowerInvariant())));

    private IEnumerable<Measurement<long>> Locks() => LocksNow()
        .CountBy(one => (one.Mode, one.State))
        .Select(group => Count(
            group.Value, ("mode", $"{group.Key.Mode}".ToLowerInvariant()), ("state", group.Key.State)));

    private IEnumerable<Measurement<double>> Ages() =>
        from one in LocksNow()
        where one.Since is not null
        group _time.GetUtcNow() - one.Since!.Value by one.Mode into ages
        select new Measurement<double>(
            ages.Max().TotalSeconds, KeyValuePair.Create("mode", (object?)$"{ages.Key}".ToLowerInvariant()));

    private ImmutableArray<SubtaskView> SubtasksNow() =>
        _last is { } last ? SubtaskView.Of(SchedulerView.Of(_keys, last), _time.GetUtcNow()) : [];

    private ImmutableArray<TaskView> VerifiedNow() => _last is { } last && last.All(_keys.Verifications).Any()
        ? TaskView.Of(SchedulerView.Of(_keys, last), _time.GetUtcNow())
        : [];

    private IEnumerable<LockView> LocksNow() => _last is not { } last
        ? []
        : PessimistLocks.View(_keys, last, _options, _time.GetUtcNow())
            .Concat(OptimistLocks.View(_keys, last, _options, _time.GetUtcNow()));
}
