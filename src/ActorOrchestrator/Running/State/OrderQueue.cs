using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Api.Options;
using ActorOrchestrator.Deciding.Orders;
using ActorOrchestrator.Deciding.Reactor;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Running.State;

/// <summary>Carries out what other members ask the leader for.</summary>
internal sealed class OrderQueue(
    Feed feed, Submissions submissions, long lease, TickInbox inbox, IReadOnlyList<InputCodec> codecs)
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
            _orders.Enqueue(new Order(asked, OrderSteps.CarryOut(asked, lease, TakeInput)));
        }

        for (int left = _orders.Count; left > 0; left--)
        {
            Order order = _orders.Dequeue();
            submissions.Add(new Submit([order.Group]), new OrderAsker(this, order));
        }
    }

    // An order is answered only once, so delivering after that commit is at most once, across leaders too.
    // Inputs that are being answered can overfill the inbox; Limits.OrdersWaiting bounds them.
    private PatchGroup TakeInput(KeyState asked, KeyOrder order)
    {
        string name = order.Input ?? "";
        if (codecs.FirstOrDefault(one => one.Name.Equals(name, StringComparison.Ordinal)) is not { } codec)
        {
            return Answer(Refusals.BadInput(name, "is unknown to the leader. Type o.AddInput on every member."));
        }

        try
        {
            object input = codec.Read(order.Value);
            return inbox.IsFull
                ? Answer(Refusals.QueueFull)
                : OrderSteps.Accept(asked).Then(() => inbox.AddInput(input));
        }
        catch (Exception fault)
        {
            return Answer(Refusals.BadInput(name, $"cannot be read by the leader: {fault.Message}"));
        }

        PatchGroup Answer(Refused refusal) => OrderSteps.Refuse(asked, refusal.Code, refusal.Message);
    }

    private void OnOrderDone(Order order, ILocalMessage reply)
    {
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
