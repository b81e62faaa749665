using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Reactors.State;

/// <summary>Gives followers their turn at a key that the leader's own callers write all the time.</summary>
/// <remarks>A follower needs three round trips from reading a key to its order, and the leader one for a write: the
/// follower would lose every time. So when an order has lost, the leader's writes of that key wait until one has won.
/// </remarks>
internal sealed class Turns(ICarrier carrier, TreeContext tree, Submissions submissions)
{
    // The follower may have died, or its update may want nothing on the new value.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<EtcdKey, Turn> _turns = [];
    private readonly Deadline<TurnOver> _over = new(carrier);
    private int _waiting;

    /// <summary>Admits what a caller in this process submits.</summary>
    public void Add(Submit submit, IPeer asker)
    {
        if (submit.Groups is not ({ IsDefault: false } and [{ IsAsked: true, Steps: [var write] }])
            || !_turns.TryGetValue(write.Key, out Turn? turn))
        {
            submissions.Add(submit, asker);
        }
        else if (_waiting >= Limits.PendingGroups)
        {
            carrier.Send(asker, Refusals.QueueFull);
        }
        else
        {
            _waiting++;
            turn.Waiting.Add((submit, asker));
        }
    }

    /// <summary>An order that was computed from a key has its verdict.</summary>
    public void OnUpdate(EtcdKey key, bool hasLost)
    {
        if (!hasLost)
        {
            End(key, submissions.Add);
        }
        else if (_turns.TryAdd(key, new Turn(tree.Now + Patience)) && _turns.Count == 1)
        {
            _over.Set(tree.Now, Patience);
        }
    }

    public void OnTurnOver()
    {
        TimeSpan now = tree.Now;
        if (!_over.IsReached(now))
        {
            return;
        }

        foreach (EtcdKey key in _turns.Where(turn => turn.Value.Until <= now).Select(turn => turn.Key).ToList())
        {
            End(key, submissions.Add);
        }

        if (_turns.Count > 0)
        {
            _over.Set(now, _turns.Values.Min(turn => turn.Until) - now);
        }
    }

    public void Release() => EndAll(submissions.Add);

    public void Refuse() => EndAll((_, asker) => carrier.Send(asker, Refusals.NotOwner));

    private void EndAll(Action<Submit, IPeer> each) => _turns.Keys.ToList().ForEach(key => End(key, each));

    private void End(EtcdKey key, Action<Submit, IPeer> each)
    {
        if (_turns.Remove(key, out Turn? turn))
        {
            _waiting -= turn.Waiting.Count;
            turn.Waiting.ForEach(write => each(write.Submit, write.Asker));
        }
    }

    public sealed record TurnOver : IInnerMessage;

    private sealed record Turn(TimeSpan Until)
    {
        public List<(Submit Submit, IPeer Asker)> Waiting { get; } = [];
    }
}
