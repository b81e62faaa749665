using System.Globalization;
using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Scheduling.Placing;

/// <summary>Who serves what while a plan is made: the view, with the moves that are planned already.</summary>
internal sealed class PlacementBoard
{
    private readonly int[] _used;
    private readonly bool[] _calm;
    private readonly bool[] _barredWorkers;
    private readonly bool[] _barredSources;
    private readonly long _now;

    /// <param name="view">What there is.</param>
    /// <param name="options">How the cluster behaves.</param>
    /// <param name="now">The wall clock.</param>
    public PlacementBoard(SchedulerView view, MigrationOptions options, DateTimeOffset now)
    {
        View = view;
        Options = options;
        _now = now.ToUnixTimeMilliseconds();
        _used = [.. view.Workers.Select(worker => worker.Used)];
        _calm = [.. view.Workers.Select(worker => Damping.IsCalm(worker.Losses, options, _now))];
        _barredWorkers = new bool[view.Workers.Length];
        _barredSources = new bool[view.Sources.Length];
        At = [.. view.Sources.Select(source => source.Bound?.Worker)];
        Left = [.. view.Workers.Select(_ => ImmutableArray<SourceView>.Empty)];
    }

    public SchedulerView View { get; }

    public MigrationOptions Options { get; }

    /// <summary>Who serves each source, by its index; null for nobody.</summary>
    public WorkerView?[] At { get; }

    /// <summary>Sources that leave each worker by this plan, by its index.</summary>
    public ImmutableArray<SourceView>[] Left { get; }

    /// <summary>A worker takes no more: somebody else decides about it at this moment.</summary>
    public void Bar(WorkerView worker) => _barredWorkers[worker.Index] = true;

    /// <summary>A source stays as it is: somebody else decides about it at this moment.</summary>
    public void Bar(SourceView source) => _barredSources[source.Index] = true;

    public bool IsBarred(SourceView source) => _barredSources[source.Index];

    /// <summary>Keeps room for a source that is on its way.</summary>
    public void Reserve(SourceView source, WorkerView worker) => _used[worker.Index] += source.Weight;

    /// <summary>Plans a move.</summary>
    /// <param name="source">The source.</param>
    /// <param name="to">Null takes it from where it is.</param>
    public void Move(SourceView source, WorkerView? to)
    {
        if (At[source.Index] is { } from)
        {
            _used[from.Index] -= source.Weight;
            Left[from.Index] = Left[from.Index].Add(source);
        }

        At[source.Index] = to;
        if (to is not null)
        {
            _used[to.Index] += source.Weight;
        }
    }

    public bool HasRoom(SourceView source, WorkerView worker) => RoomOf(worker) >= source.Weight;

    /// <summary>The weight that a worker can still take.</summary>
    public int RoomOf(WorkerView worker) => worker.Capacity - _used[worker.Index];

    /// <summary>How much of a worker is in use; 1 is all.</summary>
    public double Fullness(WorkerView worker) => (double)_used[worker.Index] / worker.Capacity;

    public PlacementScore Score(SourceView source, WorkerView worker) => new(
        source.Holders.Contains(worker),
        worker.Relay.Equals(source.Id, StringComparison.Ordinal),
        worker.Last.Contains(source.Id, StringComparer.Ordinal),
        _calm[worker.Index],
        Headroom(source, worker));

    /// <summary>The score of a worker that has nothing to do with the source.</summary>
    public PlacementScore ScoreOfStranger(SourceView source, WorkerView worker) =>
        new(false, false, false, _calm[worker.Index], Headroom(source, worker));

    /// <summary>Whether a source may go to some worker at this moment, as far as that depends on the source.</summary>
    public bool MayMove(SourceView source) => source.Config.Enable && !IsBarred(source) && RestsUntil(source) == 0;

    /// <summary>Until when the source waits for the worker that it has lost (X6); 0 if it does not.</summary>
    public long HeldUntil(SourceView source) => Damping.HeldUntil(source.Place, Options, _now);

    /// <summary>Until when the source rests, since it was moved too often (X7); 0 if it does not.</summary>
    public long RestsUntil(SourceView source) => Damping.RestsUntil(source.Place, Options, _now);

    /// <summary>Whether a worker may take any source with these rules, room and relay aside.</summary>
    public bool Fits(PlaceRecord place, WorkerView worker) =>
        IsOpen(worker) && !_barredWorkers[worker.Index] && WhyAgainstRules(place, worker) is null;

    /// <summary>Whether a worker may take a source now.</summary>
    public bool May(SourceView source, WorkerView worker) => Fits(source.Place, worker) && MayMove(source)
        && !worker.IsRelayOfOther(source.Id) && HasRoom(source, worker) && !IsHeldFrom(source, worker);

    /// <summary>Why a worker must not take a source, by the rules X1 to X8.</summary>
    /// <returns>Null if it may.</returns>
    public string? WhyNot(SourceView source, WorkerView worker)
    {
        if (!worker.IsOnline)
        {
            return "It is offline.";
        }

        if (!IsOpen(worker))
        {
            return worker.Plan.Drain ? "It is draining." : "It is cordoned.";
        }

        if (worker.IsRelayOfOther(source.Id))
        {
            return $"It relays {worker.Relay}.";
        }

        if (!HasRoom(source, worker) && At[source.Index] != worker)
        {
            return $"{_used[worker.Index]} of {worker.Capacity} are in use, and the source needs {source.Weight}.";
        }

        if (WhyAgainstRules(source.Place, worker) is { } rule)
        {
            return rule;
        }

        return IsHeldFrom(source, worker)
            ? $"The source waits for {source.Place.LostWorker} until {TextOf(HeldUntil(source))}."
            : RestsUntil(source) is > 0 and var until
                ? $"The source was moved too often; it cannot move again until {TextOf(until)}."
                : source.Config.Enable ? null : "The source is disabled.";
    }

    /// <summary>Why an operator's rules keep a source from a worker; null if they do not.</summary>
    public static string? WhyAgainstRules(PlaceRecord place, WorkerView worker)
    {
        if (place.Pin is not "" && !place.Pin.Equals(worker.Name, StringComparison.Ordinal))
        {
            return $"The source is pinned to {place.Pin}.";
        }

        foreach ((string label, string value) in place.Require)
        {
            if (!value.Equals(worker.Record.Labels.GetValueOrDefault(label), StringComparison.Ordinal))
            {
                return $"The source requires {label}={value}.";
            }
        }

        return place.Avoid.Contains(worker.Name, StringComparer.Ordinal) ? "The source avoids it." : null;
    }

    private bool IsHeldFrom(SourceView source, WorkerView worker) =>
        HeldUntil(source) > 0 && !source.Place.LostWorker.Equals(worker.Name, StringComparison.Ordinal);

    private static bool IsOpen(WorkerView worker) => worker.IsOnline && !worker.Plan.Cordon && !worker.Plan.Drain;

    private static string TextOf(long time) =>
        DateTimeOffset.FromUnixTimeMilliseconds(time).ToString("HH:mm:ss", CultureInfo.InvariantCulture);

    private double Headroom(SourceView source, WorkerView worker)
    {
        // A source that is there already counts once.
        int with = _used[worker.Index] + (At[source.Index] == worker ? 0 : source.Weight);
        return -(double)with / worker.Capacity;
    }
}
