using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Commands;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.DataMigration.Scheduling;

/// <summary>Compares who serves what with who should, and answers the difference. Nothing that cannot be repaired
/// stops anything else.</summary>
internal sealed class Reconcile
{
    private readonly MasterTick _tick;
    private readonly SchedulerView _view;
    private readonly BoundWriter _writer;
    private readonly ChangePacker _packer;

    public Reconcile(MasterTick tick, SchedulerView view)
    {
        (_tick, _view) = (tick, view);
        Board = new PlacementBoard(view, tick.Options, tick.Now);
        _writer = Transfers.Writer(tick);
        _packer = new ChangePacker(tick);
        Bar();
    }

    /// <summary>Who serves what. Operations that decide about a source or a worker in this tick bar it here.</summary>
    public PlacementBoard Board { get; }

    /// <summary>What has to be written now, and until when a source has to wait, if one does.</summary>
    public (ImmutableArray<PatchGroup> Groups, DateTimeOffset? Until) Run()
    {
        Kick();
        Relay();
        FollowDumps();
        Place();
        return (_packer.Groups(), Earliest());
    }

    // What a command or an operation decides about at this moment is left to it.
    private void Bar()
    {
        foreach (SourceView source in _view.Sources.Where(source => _tick.IsTouched($"source:{source.Id}")))
        {
            Board.Bar(source);
        }

        foreach (WorkerView worker in _view.Workers.Where(worker => _tick.IsTouched($"worker:{worker.Name}")))
        {
            Board.Bar(worker);
        }

        foreach (OperationRecord operation in _view.Operations.Values
            .Where(operation => operation is { IsOver: false, Step: Transfers.Pausing }))
        {
            if (operation.Command is MigrationCommand.TransferSource move && _view.Source(move.Source) is { } source
                && _view.Worker(move.Worker) is { } worker && source.Bound is { } bound && bound.Worker != worker)
            {
                Board.Bar(source);
                Board.Reserve(source, worker);
            }
        }
    }

    // A worker hears its bounds again from each new leader, and when it has come back.
    private void Kick()
    {
        foreach (SourceView source in _view.Sources)
        {
            if (source.Bound is { } bound && !_tick.IsTouched($"source:{source.Id}")
                && (bound.ModRevision <= _tick.FirstRevision || bound.ModRevision < bound.Worker.Alive))
            {
                _packer.Kick(source.Id, group => _writer.Kick(group, bound.Worker, source.Id));
            }
        }
    }

    // A source that has its relay by configuration has no explicit ones, and a wish for it once it is served.
    private void Relay()
    {
        foreach ((string worker, RelayRecord relay) in _tick.Snapshot.All(_tick.Keys.RelayWorkers))
        {
            if (_view.Source(relay.Source) is { Config.EnableRelay: true }
                && !_tick.IsTouched($"source:{relay.Source}"))
            {
                _packer.Kick(worker, group => group.Mutate(_tick.Keys.RelayWorkers, worker, _ => Patch.Delete));
            }
        }

        foreach (SourceView source in _view.Sources)
        {
            if (source is { Config.EnableRelay: true, Bound: not null } && _tick.Snapshot.Get(
                    _tick.Keys.RelayStages, source.Id) is Lookup<StageRecord>.Absent
                && !_tick.IsTouched($"source:{source.Id}"))
            {
                _packer.Kick(source.Id, group => group.Mutate(
                    _tick.Keys.RelayStages, source.Id, _ => Patch.Set(new StageRecord(Stage.Running))));
            }
        }
    }

    private void FollowDumps()
    {
        foreach (LoadMove move in LoadAffinity.Plan(Board))
        {
            PatchGroup Apply(PatchGroup group)
            {
                PatchGroup left = move.Leaving.Aggregate(
                    _writer.Unbind(group, move.From.Name, move.Source.Id),
                    (some, source) => _writer.Unbind(some, move.To.Name, source.Id));
                PatchGroup bound = _writer.Bind(left, move.Source.Id, move.To, move.Left);
                return _writer.Moved(_writer.RequireSource(bound, move.Source.Id), move.Source);
            }

            _packer.Add(new Change(move.Source.Id, 9 + move.Leaving.Length + move.Left.Length, Apply)
            {
                Cause = $"{move.Source.Id} moves from {move.From.Name} to its dump files on {move.To.Name}.",
                Explain = [.. move.Leaving.Select(source => $"{source.Id} makes room, and will be placed again.")],
                StandsAlone = true,
            });
        }
    }

    // S1: what a lost worker served goes to another one in one step, if there is one.
    private void Place()
    {
        ILookup<string, StrayBound> strays = _view.Strays
            .Where(stray => !_tick.IsTouched($"source:{stray.Id.Source}"))
            .ToLookup(stray => stray.Id.Source, StringComparer.Ordinal);
        foreach (IGrouping<string, StrayBound> lost in strays)
        {
            // It is noted first whom the source waits for; the next tick knows it.
            if (_tick.Options.HoldForLast > TimeSpan.Zero && lost.Any(stray => stray.IsLost)
                && _view.Source(lost.Key) is { } source)
            {
                Board.Bar(source);
            }
        }

        var counted = new HashSet<string>(StringComparer.Ordinal);
        List<Placed> placed = Placement.Plan(Board, _tick.Options.MovesPerTickMax);
        foreach (Placed one in placed)
        {
            ImmutableArray<StrayBound> before = [.. strays[one.Source.Id]];
            Func<PatchGroup, PatchGroup> unbind = Unbind(before, counted);
            ImmutableArray<SourceView> left = Board.Left[one.Worker.Index];
            _packer.Add(new Change(one.Source.Id, 7 + (2 * before.Length) + left.Length, group => _writer.Moved(
                _writer.RequireSource(_writer.Bind(unbind(group), one.Source.Id, one.Worker, left), one.Source.Id),
                one.Source))
            {
                Cause = $"{one.Source.Id} is assigned to {one.Worker.Name}: {one.Score}.",
                Explain = placed.Count > Limits.DecisionsExplained ? [] : Rivals(one),
            });
        }

        HashSet<string> isPlaced = [with(StringComparer.Ordinal), .. placed.Select(one => one.Source.Id)];
        foreach (IGrouping<string, StrayBound> lost in strays.Where(lost => !isPlaced.Contains(lost.Key)))
        {
            _packer.Add(new Change(lost.Key, 3 * lost.Count(), Unbind([.. lost], counted))
            {
                Cause = $"{string.Join(", ", lost.Select(stray => stray.Id.Worker))} must not serve {lost.Key}: "
                    + $"{string.Join(", ", lost.Select(stray => stray.Reason))}.",
            });
        }
    }

    private Func<PatchGroup, PatchGroup> Unbind(ImmutableArray<StrayBound> strays, HashSet<string> counted)
    {
        // A worker is lost once, however many sources it served.
        HashSet<string> first =
            [with(StringComparer.Ordinal), .. strays.Where(stray => stray.IsLost && counted.Add(stray.Id.Worker))
            .Select(stray => stray.Id.Worker)];
        return group => strays.Aggregate(group, (some, stray) =>
        {
            PatchGroup unbound = _writer.Unbind(some, stray.Id.Worker, stray.Id.Source);
            unbound = first.Contains(stray.Id.Worker) && _view.Worker(stray.Id.Worker) is { } worker
                ? _writer.Lost(unbound, worker)
                : unbound;
            return stray.IsLost && _view.Source(stray.Id.Source) is { } source
                ? _writer.Lost(unbound, source, stray.Id.Worker)
                : unbound;
        });
    }

    private ImmutableArray<string> Rivals(Placed placed) =>
    [
        .. Placement.Explain(Board, placed.Source).Candidates
            .Where(candidate => !candidate.Worker.Equals(placed.Worker.Name, StringComparison.Ordinal))
            .Take(Limits.RivalsExplained).Select(candidate => $"{candidate}"),
    ];

    private DateTimeOffset? Earliest()
    {
        long[] waits =
        [
            .. from source in _view.Sources
               let at = Board.At[source.Index]
               where at is null || (!source.Holders.IsEmpty && !source.Holders.Contains(at))
               from until in new[] { Board.HeldUntil(source), Board.RestsUntil(source) }
               where until > 0
               select until,
        ];
        return waits.Length == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(waits.Min());
    }
}
