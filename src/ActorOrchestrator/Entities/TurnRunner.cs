using ActorOrchestrator.Entities.Bounds;
using ActorOrchestrator.Etcd.Leasing;

namespace ActorOrchestrator.Entities;

/// <summary>Runs a handler on its entity's actor, and gives the <see cref="EntityTable"/> what is to be committed.
/// </summary>
internal sealed class TurnRunner(
    PartitionContext context, EntityTable table, TurnPlanner planner, PartitionReporter reporter, Handover handover,
    GrowthGate growth)
{
    private readonly StackTraceBudget _stackTraces = new();

    public void RunHandler(Entity entity, Turn turn)
    {
        entity.Phase = EntityPhase.Handling;
        entity.Turn = turn;
        if (turn.Entry.Header?.Ticket is { } ticket)
        {
            context.Then(
                context.RetryAsync(() => context.Setting.Reads.GetAsync(context.Keys.Ticket(entity.Id, ticket))),
                stored => OnTicketRead(entity, turn, wasErased: stored is null));
        }
        else
        {
            BeginHandler(entity, turn);
        }
    }

    public void Fail(Entity entity, Turn turn, Exception fault)
    {
        BeginPassivation(entity);
        string? stackTrace = _stackTraces.Take(turn.Entry, fault, context.Setting.Now);
        table.Finish(entity, planner.Fail(turn, fault, context.Now, stackTrace));
    }

    public void BeginPassivation(Entity entity)
    {
        StopInstance(entity);
        entity.Phase = EntityPhase.Passivating;
    }

    public void StopInstance(Entity entity)
    {
        if (entity.Instance is var (code, stopped))
        {
            stopped.Fire(isUrgent: false);
            code.Stop();
            context.Setting.Telemetry.Jobs.EntityPassivated(context.Kind);
        }

        entity.Instance = null;
        entity.Turn = null;
    }

    private void OnTicketRead(Entity entity, Turn turn, bool wasErased)
    {
        if (entity.Turn != turn)
        {
            return;
        }

        if (wasErased)
        {
            entity.Turn = null;
            entity.Phase = EntityPhase.Ready;
            table.Finish(entity, planner.WithdrawForErasure(turn));
        }
        else
        {
            BeginHandler(entity, turn);
        }
    }

    private void BeginHandler(Entity entity, Turn turn)
    {
        turn.BeganAt = context.Now;
        Task<TurnResult> handling =
            EntityOrders.NeedsCodec(turn.Entry) ? context.Spec.StoreState(turn) : InstanceOf(entity).HandleAsync(turn);
        TimeSpan limit = context.Options.DeliveryTimeout ?? Timeout.InfiniteTimeSpan;
        context.Then(
            handling.WaitAsync(limit, context.Job.Time, default),
            result => OnHandled(entity, turn, result),
            fault => OnThrown(entity, turn, Explained(fault)));

        // A TimeoutException may also be the handler's own.
        Exception Explained(Exception fault) => fault is TimeoutException && fault != handling.Exception?.InnerException
            ? new TimeoutException($"{turn.Entry.Header?.Type} has exceeded its DeliveryTimeout of {limit}.")
            : fault;
    }

    private IEntityInstance InstanceOf(Entity entity)
    {
        if (entity.Instance is null)
        {
            LossSignal stopped = context.Setting.NewSignal();
            entity.Instance = (context.Spec.Activate(entity.Id, stopped.Token), stopped);
            context.Setting.Telemetry.Jobs.EntityActivated(context.Kind);
        }

        return entity.Instance.Value.Code;
    }

    private void OnHandled(Entity entity, Turn turn, TurnResult result)
    {
        if (entity.Turn != turn)
        {
            return;
        }

        if (result is not TurnResult.Handled)
        {
            entity.Turn = null;
            entity.Phase = result is TurnResult.NeedsCommit ? EntityPhase.AwaitingCommit : EntityPhase.Ready;
            if (result is TurnResult.NeedsNewInstance)
            {
                StopInstance(entity);
            }

            table.Advance(entity);
            return;
        }

        handover.OnHandled(turn, context.Now);
        TurnChanges changes;
        try
        {
            changes = planner.Succeed(turn);
        }
        catch (JobException tooLarge)
        {
            Fail(entity, turn, tooLarge);
            return;
        }

        turn.IsPlanned = true;
        growth.Admit(entity, changes, hasRoom => OnAdmission(entity, changes, hasRoom));
    }

    private void OnAdmission(Entity entity, TurnChanges changes, bool hasRoom)
    {
        Turn turn = changes.Turn;
        if (entity.Turn != turn)
        {
            growth.Settle(changes);
        }
        else if (hasRoom)
        {
            entity.Turn = null;
            entity.Phase = EntityPhase.Ready;
            table.Finish(entity, changes);
        }
        else if (turn.Entry.Header!.Callers is not null)
        {
            Fail(entity, turn, growth.Refusal);
        }
        else if (turn.Entry.Header.Reminder is not null && entity.Deletions > 0)
        {
            BeginPassivation(entity);
            table.Finish(entity, planner.Answer(table.NextTurn(entity), hasChanged: false)); // The deletion cancels it.
        }
        else
        {
            BeginPassivation(entity);
            growth.Hold(entity, changes, table.Resume);
            table.OnWaiting(entity, turn.Command);
            table.Advance(entity);
        }
    }

    private void OnThrown(Entity entity, Turn turn, Exception fault)
    {
        if (entity.Turn == turn)
        {
            reporter.OnThrown(turn, fault);
            Fail(entity, turn, fault);
        }
    }
}
