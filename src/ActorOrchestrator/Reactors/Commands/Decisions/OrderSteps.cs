using ActorOrchestrator.Keys.Patches;
using Google.Protobuf;

namespace ActorOrchestrator.Reactors.Commands;

/// <summary>Makes groups of orders: each is carried out in the transaction that answers it. Pure.</summary>
internal static class OrderSteps
{
    /// <summary>The key is another one than the order was computed from: who asks computes it again.</summary>
    public const string Changed = "AO-ORC-0108";

    /// <summary>The message of <see cref="Changed"/>.</summary>
    public const string ChangedText = "Other writers changed the key on every attempt. Try again.";

    /// <summary>The leader cannot read the value.</summary>
    public const string Unreadable = "AO-STA-2401";

    /// <summary>No leader took it in time.</summary>
    public const string Withdrawn = "AO-ORC-0109";

    /// <summary>Writes the key of a single order, and answers.</summary>
    /// <param name="asked">The key of the order, as it was found.</param>
    /// <param name="order">Its value.</param>
    /// <param name="session">The lease of the session.</param>
    public static PatchGroup Write(KeyState asked, KeyOrder order, long session)
    {
        var write = new WriteStep(order, session);
        return GroupOf(write.Key).With(write).With(new AnswerStep(asked.Key, scope =>
            new OrderAnswer("", "", HasChanged: scope.Writes.ContainsKey(write.Key))));
    }

    /// <summary>Answers with what a function has done. It runs only while the order is open.</summary>
    public static PatchGroup Answer(KeyState asked, Func<PatchScope, OrderAnswer> carryOut) =>
        GroupOf(asked.Key).With(new AnswerStep(asked.Key, carryOut));

    /// <summary>Answers that an input is accepted.</summary>
    public static PatchGroup Accept(KeyState asked) => Answer(asked, _ => new OrderAnswer("", "", HasChanged: true));

    /// <summary>Answers only.</summary>
    public static PatchGroup Refuse(KeyState asked, string code, string message) =>
        Answer(asked, _ => new OrderAnswer(code, message, HasChanged: false));

    // Whoever asks has looked at the key: nothing has to prove that it was absent all the time.
    private static PatchGroup GroupOf(EtcdKey key) =>
        WriteGroup.Of("order", key).With(Isolation.WriteSet, AbsenceGuard.Epoch);

    /// <summary>The write that an order asks for.</summary>
    internal sealed class WriteStep(KeyOrder order, long session)
        : PatchStep(new EtcdKey(UnsafeByteOperations.UnsafeWrap(order.Key)), KeyScope.Owned, order.Template)
    {
        /// <summary>Whether it was computed from the key, and can lose against another writer.</summary>
        public bool IsUpdate => order.Expected is not null;

        public override StepResult Run(KeyState? old, PatchScope scope)
        {
            // What an earlier group of the same transaction has written has no revision of its own yet.
            if (order.Expected is { } expected && (expected != (old?.ModRevision ?? 0) || !scope.IsStored(Key)))
            {
                return new StepResult.Abort(Changed, ChangedText);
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
                    Key, UnsafeByteOperations.UnsafeWrap(order.Value), old?.CreateRevision ?? 0,
                    old?.ModRevision ?? 0, old?.Version ?? 0, lease));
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
