using ActorOrchestrator.Reactors.Commands;

namespace ActorOrchestrator.Messaging.Forwarding;

/// <summary>A write or an input on its way to the leader.</summary>
/// <param name="timeout">How long it waits for a leader.</param>
/// <param name="since">From when, on the monotonic clock.</param>
/// <param name="reply">Told the outcome, once.</param>
internal sealed class Forwarded(TimeSpan timeout, TimeSpan since, Action<GroupOutcome> reply)
{
    /// <summary>What is sent; null for an update.</summary>
    public KeyOrder? Order { get; init; }

    /// <summary>A group that computes the value of one key from its old one; null unless it is an update.</summary>
    public PatchGroup? Update { get; init; }

    public TimeSpan Timeout => timeout;

    public TimeSpan Deadline => since + timeout;

    /// <summary>How often another writer was faster.</summary>
    public int Conflicts { get; set; }

    public Sharing Sharing { get; set; }

    public bool IsSettled { get; private set; }

    public void Settle(GroupOutcome outcome)
    {
        IsSettled = true;
        reply(outcome);
    }
}

/// <summary>With which others a command may be sent. Each refusal that does not say whom it means narrows it.</summary>
internal enum Sharing
{
    Any,
    SameKey,
    None,
}

/// <summary>The commands of one key, oldest first. Only one turn of them is under way at a time.</summary>
internal sealed class KeyQueue(EtcdKey key)
{
    public EtcdKey Key => key;

    public List<Forwarded> Commands { get; } = [];

    /// <summary>What the updates at its head have come to; null before they are computed.</summary>
    public UpdateChain? Chain { get; set; }
}

/// <summary>What is sent in one key.</summary>
internal sealed class Letter
{
    /// <summary>Each order with the commands that it stands for: one, or a chain of updates.</summary>
    public List<(KeyQueue Queue, KeyOrder Order, Forwarded[] Commands)> Entries { get; } = [];

    public List<KeyQueue> Queues { get; } = [];

    /// <summary>The earliest of its commands.</summary>
    public TimeSpan Deadline { get; set; } = TimeSpan.MaxValue;

    public int Bytes { get; set; }

    /// <summary>Whether it was open to the commands of all keys.</summary>
    public bool IsShared { get; init; }
}
