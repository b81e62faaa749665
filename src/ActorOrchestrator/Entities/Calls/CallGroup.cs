using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>The direct calls of one <see cref="SendQueue"/> that are under way. Thread-safe.</summary>
internal sealed class CallGroup : ICallGroup
{
    // Their reads share one request with those of other groups.
    public const int MaxCalls = 64;

    private readonly SendQueue _queue;
    private readonly OutgoingCommand?[] _unanswered;
    private int _left;
    private OwnerActivity? _owner;
    private long _answers;

    public CallGroup(SendQueue queue, List<OutgoingCommand> calls)
    {
        _queue = queue;
        _unanswered = [.. calls];
        _left = calls.Count;
        Calls = calls.ConvertAll(call =>
            new StoredMessage(InboxKeys.CommandName(queue.Hash, call.Message.Stamp), call.Message.Value));
    }

    public string Kind => _queue.Kind;

    public string Entity => _queue.Entity;

    public long Hash => _queue.Hash;

    public IReadOnlyList<StoredMessage> Calls { get; }

    /// <summary>Called once.</summary>
    public Action<GroupEnd>? OnEnded { get; set; }

    public ITimer? Timer { get; set; }

    /// <summary>Called when it is sent.</summary>
    public void Watch(OwnerActivity owner)
    {
        Volatile.Write(ref _answers, owner.Answers);
        Volatile.Write(ref _owner, owner);
    }

    /// <summary>Whether its owner has answered anything since it was sent, or since the last check.</summary>
    public bool CheckOwner()
    {
        long answers = Volatile.Read(ref _owner)?.Answers ?? 0;
        return Interlocked.Exchange(ref _answers, answers) != answers;
    }

    public void OnReply(int index, ByteString reply)
    {
        if (Interlocked.Exchange(ref _unanswered[index], null) is not { } call)
        {
            return;
        }

        Volatile.Read(ref _owner)?.OnAnswer();

        // In the pool's shared queue, all callers of one commit resume before the next group leaves, so their next
        // calls share it. Otherwise the first of them would leave alone, and the others would wait for its commit.
        _queue.Post(() =>
        {
            if (Interlocked.Decrement(ref _left) == 0)
            {
                _queue.End(this, GroupEnd.Answered);
            }

            call.OnDirectReply(reply);
        });
    }

    public void OnDeclined(Decline reason) =>
        _queue.End(this, reason is Decline.Interrupted ? GroupEnd.Interrupted : GroupEnd.Declined);

    /// <summary>Later replies to these calls are ignored. The inbox gives them the same result.</summary>
    public List<OutgoingCommand> TakeUnanswered()
    {
        List<OutgoingCommand> taken = [];
        for (int index = 0; index < _unanswered.Length; index++)
        {
            if (Interlocked.Exchange(ref _unanswered[index], null) is { } call)
            {
                taken.Add(call);
            }
        }

        return taken;
    }
}

internal enum GroupEnd
{
    Answered,

    /// <summary>None of its calls has begun.</summary>
    Declined,

    /// <summary>The owner has stopped, or a command that must be stored waits behind the calls.</summary>
    Interrupted,

    /// <summary>The owner answers nothing.</summary>
    Silent,

    /// <summary>The owner answers others, but the calls must be stored before they time out.</summary>
    Slow,
}

/// <summary>Shows whether the process of an owner answers at all. Thread-safe.</summary>
internal sealed class OwnerActivity
{
    private long _answers;

    public long Answers => Volatile.Read(ref _answers);

    public void OnAnswer() => Interlocked.Increment(ref _answers);
}
