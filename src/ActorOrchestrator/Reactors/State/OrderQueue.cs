using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Carries out what other members ask the leader for.</summary>
internal sealed class OrderQueue(
    TreeContext tree, Feed feed, Submissions submissions, Turns turns, long lease, TickInbox inbox)
{
    private readonly Queue<Order> _orders = [];

    /// <summary>Submits what has come since the last call. What is refused for now is tried with the next message.
    /// </summary>
    public void SubmitAll()
    {
        if (!feed.IsLoaded)
        {
            return;
        }

        foreach (KeyState asked in feed.State.TakeOrders())
        {
            _orders.Enqueue(new Order(asked, GroupOf(asked)));
        }

        for (int left = _orders.Count; left > 0; left--)
        {
            Order order = _orders.Dequeue();
            submissions.Add(new Submit([order.Group]), new OrderAsker(this, order));
        }
    }

    private PatchGroup GroupOf(KeyState asked)
    {
        KeyOrder[] orders;
        bool isBatch = BatchCodec.IsBatch(asked.Value.Span);
        try
        {
            orders = isBatch ? BatchCodec.Read(asked.Value) : [OrderCodec.Orders.Read(asked.Value.Span)];
        }
        catch (Exception fault)
        {
            // A newer program may write what this one does not know (L11).
            return OrderSteps.Refuse(
                asked, OrderSteps.Unreadable, $"The leader cannot read the request: {fault.Message}");
        }

        if (isBatch)
        {
            return GroupOfBatch(asked, orders);
        }

        if (orders[0].Input is null)
        {
            return OrderSteps.Write(asked, orders[0], lease);
        }

        return Decode(orders[0], out object? input) is { } refusal
            ? OrderSteps.Refuse(asked, refusal.Code, refusal.Message)
            : OrderSteps.Accept(asked).Then(() => inbox.AddInput(input!));
    }

    private PatchGroup GroupOfBatch(KeyState asked, KeyOrder[] orders)
    {
        var batch = new OrderBatch(tree.Keys, tree.Options, lease);
        List<object> inputs = [];
        foreach (KeyOrder order in orders)
        {
            if (order.Input is null)
            {
                batch.AddWrite(order);
            }
            else if (batch.AddInput(isAcceptable: Decode(order, out object? input) is null))
            {
                inputs.Add(input!);
            }
        }

        return OrderSteps.Answer(asked, batch.CarryOut).Then(() =>
        {
            inputs.ForEach(inbox.AddInput);
            batch.Updates.ForEach(update => turns.OnUpdate(update.Key, update.HasLost));
        });
    }

    // An order is answered only once, so delivering after that commit is at most once, across leaders too.
    // Inputs that are being answered can overfill the inbox, by one batch for each member.
    private Refused? Decode(KeyOrder order, out object? input)
    {
        input = null;
        string name = order.Input!;
        if (tree.Options.Inputs.FirstOrDefault(one => one.Name.Equals(name, StringComparison.Ordinal)) is not { } codec)
        {
            return Refusals.BadInput(name, "is unknown to the leader. Call o.AddInput on every member.");
        }

        try
        {
            input = codec.Read(order.Value);
            return inbox.IsFull ? Refusals.QueueFull : null;
        }
        catch (Exception fault)
        {
            return Refusals.BadInput(name, $"cannot be read by the leader: {fault.Message}");
        }
    }

    private void OnOrderDone(Order order, ILocalMessage reply)
    {
        if (order.Group.Steps[0] is OrderSteps.WriteStep { IsUpdate: true } update && reply is Submitted single)
        {
            turns.OnUpdate(update.Key, single.Groups[0].Outcome is GroupOutcome.Aborted { Code: OrderSteps.Changed });
        }

        switch (reply)
        {
            case Submitted { Groups: [{ Outcome: GroupOutcome.Undetermined }] }:
            case Refused refused when refused == Refusals.QueueFull:
                // The transaction proves that there is no answer yet: it may be repeated.
                _orders.Enqueue(order);
                break;
            case Submitted { Groups: [{ Outcome: GroupOutcome.Aborted aborted }] }:
                Refuse(order, aborted.Code, aborted.Reason);
                break;
            case Submitted { Groups: [{ Outcome: GroupOutcome.Rejected rejected }] }:
                Refuse(order, rejected.Code, rejected.Reason);
                break;
            default:
                // It is done, or this tenure ends, and the next leader finds the order where it is.
                break;
        }
    }

    private void Refuse(Order order, string code, string reason)
    {
        if (!order.IsRefused)
        {
            PatchGroup refusal = OrderSteps.Refuse(order.Asked, code, reason);
            _orders.Enqueue(order with { Group = refusal, IsRefused = true });
        }
    }

    /// <summary>An order, and the group that answers it.</summary>
    private sealed record Order(KeyState Asked, PatchGroup Group, bool IsRefused = false);

    /// <summary>Hears what has become of a group, on the thread of the loop.</summary>
    private sealed class OrderAsker(OrderQueue queue, Order order) : IPeer
    {
        public void Tell(ILocalMessage message, IPeer from) => queue.OnOrderDone(order, message);
    }
}
