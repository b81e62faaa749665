using ActorOrchestrator.Api.Commands;
using ActorOrchestrator.Api.Patches;
using Google.Protobuf;

namespace ActorOrchestrator.Deciding.Orders;

/// <summary>Makes groups of orders: each is carried out in the transaction that answers it. Pure.</summary>
internal static class OrderSteps
{
    /// <summary>The key is another one than the order was computed from: who asks computes it again.</summary>
    public const string Changed = "AO-ORC-0108";

    // Never seen by who asks, since it has withdrawn the order itself.
    private const string Withdrawn = "AO-ORC-0109";

    /// <param name="asked">The key of the order, as it was found.</param>
    /// <param name="session">The lease of the session.</param>
    /// <param name="takeInput">Makes the group for an order that is an input.</param>
    public static PatchGroup CarryOut(KeyState asked, long session, Func<KeyState, KeyOrder, PatchGroup> takeInput)
    {
        KeyOrder order;
        try
        {
            order = OrderCodec.Orders.Read(asked.Value.Span);
        }
        catch (Exception fault)
        {
            // A newer program may write what this one does not know (L11).
            return Refuse(asked, "AO-STA-2401", $"The leader cannot read the request: {fault.Message}");
        }

        if (order.Input is not null)
        {
            return takeInput(asked, order);
        }

        var write = new WriteStep(order, session);
        return GroupOf(write.Key).With(write).With(new AnswerStep(asked.Key, scope =>
            new OrderAnswer("", "", HasChanged: scope.Writes.ContainsKey(write.Key))));
    }

    /// <summary>Answers that an input is accepted.</summary>
    public static PatchGroup Accept(KeyState asked) =>
        GroupOf(asked.Key).With(new AnswerStep(asked.Key, _ => new OrderAnswer("", "", HasChanged: true)));

    /// <summary>Answers only.</summary>
    public static PatchGroup Refuse(KeyState asked, string code, string message) =>
        GroupOf(asked.Key).With(new AnswerStep(asked.Key, _ => new OrderAnswer(code, message, HasChanged: false)));

    // Whoever asks has looked at the key: nothing has to prove that it was absent all the time.
    private static PatchGroup GroupOf(EtcdKey key) =>
        WriteGroup.Of("order", key).With(Isolation.WriteSet, AbsenceGuard.Epoch);

    private sealed class WriteStep(KeyOrder order, long session)
        : PatchStep(new EtcdKey(ByteString.CopyFrom(order.Key)), KeyScope.Owned, order.Template)
    {
        public override StepResult Run(KeyState? old, PatchScope scope)
        {
            // What an earlier group of the same transaction has written has no revision of its own yet.
            if (order.Expected is { } expected && (expected != (old?.ModRevision ?? 0) || !scope.IsStored(Key)))
            {
                return new StepResult.Abort(Changed, "Other writers changed the key on every attempt. Try again.");
            }

            if (order.IsDelete)
            {
                return old is null ? new StepResult.Read(Guarded: true) : new StepResult.Delete();
            }

            long lease = order.Lease switch
            {
                null => old?.LeaseId ?? 0,
                KeyOrder.SessionLease => session,
                { } one => one,
            };
            return old is not null && old.LeaseId == lease && old.Value.Span.SequenceEqual(order.Value)
                ? new StepResult.Read(Guarded: true)
                : new StepResult.Write(new KeyState(
                    Key, ByteString.CopyFrom(order.Value), old?.CreateRevision ?? 0, old?.ModRevision ?? 0,
                    old?.Version ?? 0, lease));
        }
    }

    /// <summary>Writes the answer in the place of the order. One that was withdrawn or answered is not carried out.
    /// </summary>
    internal sealed class AnswerStep(EtcdKey key, Func<PatchScope, OrderAnswer> answer)
        : PatchStep(key, KeyScope.Owned, "(order)")
    {
        public override StepResult Run(KeyState? old, PatchScope scope) => old is { Version: 1 }
            ? new StepResult.Write(new KeyState(
                Key, OrderCodec.BytesOf(OrderCodec.Answers, answer(scope)), old.CreateRevision, old.ModRevision,
                old.Version, old.LeaseId))
            : new StepResult.Abort(Withdrawn, "The order was withdrawn.");
    }
}
