using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.Master;
using ActorOrchestrator.DataMigration.Scheduling.Commands;
using ActorOrchestrator.DataMigration.Scheduling.Placing;

namespace ActorOrchestrator.DataMigration.Scheduling.Operations;

/// <summary>Moves many sources by transfers, one after the other: those of a plan, and those of workers that are
/// drained.</summary>
/// <param name="tick">The tick.</param>
/// <param name="view">What there is.</param>
/// <param name="board">Knows what others decide about at this moment.</param>
internal sealed class MoveSteps(MasterTick tick, SchedulerView view, PlacementBoard board)
{
    /// <summary>The command of a plan, which names its moves.</summary>
    public Ruling Begin(MigrationCommand.Rebalance command)
    {
        foreach (string move in command.Moves)
        {
            (string source, string worker) = Split(move);
            if (view.Source(source) is not { } known)
            {
                return Refusal.UnknownSource(source);
            }

            if (view.Worker(worker) is not { } target)
            {
                return Refusal.UnknownWorker(worker);
            }

            if (known.Bound is null || !target.IsOnline)
            {
                return new Ruling.Refuse(
                    Refusal.Stale, $"The plan is out of date: \"{source}\" cannot move to \"{worker}\" any more. Run "
                    + "ao dm rebalance for a new one.");
            }
        }

        PatchGroup group = tick.Group("rebalance");
        if (command.Moves.IsEmpty)
        {
            return new Ruling.Accept(group);
        }

        string id = $"rebalance-{tick.Snapshot.Revision}";
        var record = new OperationRecord(command, "", tick.Now.ToUnixTimeMilliseconds()) { Memory = command.Moves };
        return new Ruling.Accept(tick.Journaled(
            group.Mutate(tick.Keys.Operations, id, _ => Patch.Set(record)), "rebalance:",
            $"{ListText.CountOf(command.Moves.Length, "source")} will move on request."))
        {
            Operation = id,
        };
    }

    /// <summary>The next step of a plan. Its step is the transfer that is under way.</summary>
    /// <returns>Null if it has to wait.</returns>
    public PatchGroup? Continue(string id, OperationRecord record)
    {
        ImmutableArray<string> notes = record.Notes;
        if (record.Step is not "" && view.Operations.TryGetValue(record.Step, out OperationRecord? transfer))
        {
            if (!transfer.IsOver)
            {
                return null;
            }

            notes = notes.Add($"{transfer.Code} {transfer.Result}".Trim());
        }

        if (record.Memory is not [var next, .. var left])
        {
            return tick.Group($"step/{id}").Mutate(tick.Keys.Operations, id, _ => Patch.Set(record with
            {
                Step = "done",
                Notes = notes,
                IsOver = true,
                Ended = tick.Now.ToUnixTimeMilliseconds(),
                Result = "All moves are done or abandoned.",
            }));
        }

        (string source, string worker) = Split(next);
        var command = new MigrationCommand.TransferSource(source, worker);
        if (Holds.Find(view, command) is not null || command.Resources.Any(tick.IsTouched))
        {
            return null;
        }

        // What cannot be moved any more is left where it is; the others go on.
        Ruling ruling = Transfers.Begin(command, tick, view);
        Take(command);
        (PatchGroup group, string step) = ruling is Ruling.Accept accept
            ? (accept.Group, accept.Operation)
            : (tick.Group($"step/{id}"), "");
        notes = ruling is Ruling.Refuse refuse ? notes.Add($"{next}: {refuse.Code} {refuse.Message}") : notes;
        return group.Mutate(tick.Keys.Operations, id, _ => Patch.Set(
            record with { Step = step, Memory = [.. left], Notes = notes }));
    }

    /// <summary>The next source of each worker that is drained; one without another place stays.</summary>
    public IEnumerable<PatchGroup> Drain()
    {
        foreach (WorkerView worker in view.Workers.Where(worker => worker is { IsOnline: true, Plan.Drain: true }))
        {
            if (Holds.Moving(view, worker))
            {
                continue;
            }

            foreach (SourceView source in worker.Sources.Where(source => board.MayMove(source) && !HasFailed(source)))
            {
                WorkerView? to = view.Workers.Where(other => board.May(source, other))
                    .MaxBy(other => board.Score(source, other));
                var command = new MigrationCommand.TransferSource(source.Id, to?.Name ?? "");
                if (to is not null && Transfers.Begin(command, tick, view) is Ruling.Accept accept)
                {
                    Take(command);
                    yield return accept.Group;
                    break;
                }
            }
        }
    }

    private static (string Source, string Worker) Split(string move)
    {
        int at = move.LastIndexOf('=');
        return at < 0 ? (move, "") : (move[..at], move[(at + 1)..]);
    }

    // Nobody else of this tick decides about them.
    private void Take(MigrationCommand.TransferSource command)
    {
        if (view.Source(command.Source) is { } source && view.Worker(command.Worker) is { } worker)
        {
            board.Bar(source);
            board.Bar(worker);
        }
    }

    // Its tasks would be paused again and again.
    private bool HasFailed(SourceView source)
    {
        long since = (tick.Now - Limits.DrainAgain).ToUnixTimeMilliseconds();
        return view.Operations.Values.Any(operation => operation is { IsOver: true, Code: not "" }
            && operation.Ended > since && operation.Command is MigrationCommand.TransferSource move
            && move.Source.Equals(source.Id, StringComparison.Ordinal));
    }
}
