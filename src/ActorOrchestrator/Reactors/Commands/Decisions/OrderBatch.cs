using ActorOrchestrator.Keys;
using ActorOrchestrator.Keys.Patches;

namespace ActorOrchestrator.Reactors.Commands;

/// <summary>The leader's side of a batch: carries its orders out as one group, with a verdict for each. Pure.</summary>
/// <remarks>
/// A group is committed or refused as a whole, so an order that would get it refused or make it wait is left out, and
/// its sender is told to send it alone. What does not fit into this leader's transaction is sent again. Orders of one
/// key keep their order, and so do inputs: behind one that is left out, the others are left out, too.
/// </remarks>
/// <param name="keys">Of the reactor.</param>
/// <param name="limits">The leader's, which may be lower than the sender's.</param>
/// <param name="session">The lease of the session.</param>
internal sealed class OrderBatch(TreeKeys keys, ReactorOptions limits, long session)
{
    /// <summary>Operations of a transaction that are not for orders: the fence, the marker and the answer.</summary>
    public const int OwnOps = 3;

    // Around each key of a transaction: tags and lengths, a revision, a lease, the id of the transaction.
    private const int FramingBytes = 128;

    private readonly List<(OrderSteps.WriteStep? Write, OrderVerdict Verdict)> _orders = [];
    private readonly HashSet<EtcdKey> _touched = [];
    private readonly HashSet<EtcdKey> _leftOut = [];
    private long _bytes = BatchCodec.MaxOrders
        + CostOf(keys.Marker.Bytes.Length) + CostOf(keys.Orders.Text.Length) + CostOf(keys.Election.Text.Length);

    private bool _isInputLeftOut;

    /// <summary>The orders that were computed from their keys, as they have fared in the last attempt.</summary>
    public List<(EtcdKey Key, bool HasLost)> Updates { get; } = [];

    public void AddWrite(KeyOrder order)
    {
        var write = new OrderSteps.WriteStep(order, session);
        if (WhyLeftOut(write.Key, order) is { } verdict)
        {
            _leftOut.Add(write.Key);
            _orders.Add((null, verdict));
        }
        else
        {
            _orders.Add((write, default));
        }
    }

    /// <returns>Whether it is to be delivered once the answer is committed.</returns>
    public bool AddInput(bool isAcceptable)
    {
        OrderVerdict verdict = isAcceptable ? OrderVerdict.Done : OrderVerdict.Alone;
        _orders.Add((null, _isInputLeftOut ? OrderVerdict.Later : verdict));
        _isInputLeftOut |= !isAcceptable;
        return !_isInputLeftOut;
    }

    /// <summary>Adds the writes to a group's scope. It runs again after a conflict.</summary>
    public OrderAnswer CarryOut(PatchScope scope)
    {
        scope.Writes.EnsureCapacity(_orders.Count + 1);
        scope.Guarded.EnsureCapacity(_orders.Count + 1);
        Updates.Clear();
        char[] verdicts = new char[_orders.Count];
        foreach ((int i, (OrderSteps.WriteStep? write, OrderVerdict verdict)) in _orders.Index())
        {
            verdicts[i] = (char)(write is null ? verdict : Apply(write, scope));
            if (write is { IsUpdate: true })
            {
                Updates.Add((write.Key, verdicts[i] is (char)OrderVerdict.Conflict));
            }
        }

        return new OrderAnswer("", "", HasChanged: scope.Writes.Count > 0) { Verdicts = new string(verdicts) };
    }

    private static OrderVerdict Apply(OrderSteps.WriteStep write, PatchScope scope)
    {
        if (scope.IsHeld(write.Key))
        {
            return OrderVerdict.Alone;
        }

        StepResult result = write.Run(scope.Find(write.Key), scope);
        if (result is StepResult.Abort)
        {
            return OrderVerdict.Conflict;
        }

        scope.Guard(write.Key, write.Template, write.Scope);
        if (result is StepResult.Read)
        {
            return OrderVerdict.Unchanged;
        }

        scope.Writes[write.Key] = (result as StepResult.Write)?.State;
        return OrderVerdict.Done;
    }

    // A key is compared, written, and read if a compare fails.
    private static long CostOf(int keyBytes) => 3L * (keyBytes + FramingBytes);

    /// <returns>Null if it is taken; then its room in the transaction is reserved.</returns>
    private OrderVerdict? WhyLeftOut(EtcdKey key, KeyOrder order)
    {
        if (_leftOut.Contains(key))
        {
            return OrderVerdict.Later;
        }

        if (!keys.MayWrite(key) || order.Value.AsSpan().StartsWith(KeyState.HoldMark))
        {
            return OrderVerdict.Alone;
        }

        // The epoch of its shard is compared if the key is absent, and written if it is deleted.
        EtcdKey epoch = keys.Reserved.Epoch(key);
        bool isNewEpoch = !_touched.Contains(epoch);
        int ops = OwnOps + _touched.Count + (_touched.Contains(key) ? 0 : 1) + (isNewEpoch ? 1 : 0);
        long bytes = order.Value.Length + CostOf(key.Bytes.Length) + (isNewEpoch ? CostOf(epoch.Bytes.Length) : 0);
        if (ops > limits.Advanced.MaxOps || _bytes + bytes > limits.Advanced.MaxRequestBytes)
        {
            // The first one does not fit even alone, at least by this estimate.
            return _touched.Count == 0 ? OrderVerdict.Alone : OrderVerdict.Later;
        }

        _touched.Add(key);
        _touched.Add(epoch);
        _bytes += bytes;
        return null;
    }
}
