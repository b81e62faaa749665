using ActorOrchestrator.Etcd;

namespace ActorOrchestrator.Commits;

/// <summary>Group commit: one request is in flight, and the next has all parts that arrived meanwhile, so a single
/// caller does not wait. Thread-safe.</summary>
/// <param name="commit">Commits one group. The parts that it leaves unsettled are the first of the next group.</param>
internal sealed class GroupCommitter<TPart>(Func<List<TPart>, Task> commit)
    where TPart : IGroupPart
{
    private readonly Lock _lock = new();
    private readonly LinkedList<TPart> _waiting = [];
    private long _waitingBytes;
    private bool _isSending;

    /// <summary>Gets the number and the payload bytes of the waiting parts, and returns why no more may wait; null if
    /// there is room.</summary>
    public Func<int, long, Exception?>? CheckRoom { get; init; }

    /// <returns>Null if the part was added, and otherwise the result of <see cref="CheckRoom"/>.</returns>
    public Exception? Add(TPart part)
    {
        bool wasSending;
        lock (_lock)
        {
            if (CheckRoom?.Invoke(_waiting.Count, _waitingBytes) is { } refusal)
            {
                return refusal;
            }

            _waiting.AddLast(part);
            _waitingBytes += part.PayloadBytes;
            wasSending = _isSending;
            _isSending = true;
        }

        if (!wasSending)
        {
            _ = SendAllAsync();
        }

        return null;
    }

    /// <summary>Adds parts so that they share a request. <see cref="CheckRoom"/> does not apply.</summary>
    public void AddRange(List<TPart> parts)
    {
        bool wasSending;
        lock (_lock)
        {
            parts.ForEach(part => _waiting.AddLast(part));
            _waitingBytes += parts.Sum(part => part.PayloadBytes);
            wasSending = _isSending;
            _isSending = true;
        }

        if (!wasSending)
        {
            _ = SendAllAsync();
        }
    }

    private async Task SendAllAsync()
    {
        while (TakeGroup() is { Count: > 0 } group)
        {
            try
            {
                await commit(group).ConfigureAwait(false);
                ReturnUnsettled(group);
            }
            catch (Exception failure)
            {
                // Those that wait fail too. Otherwise they would overtake the failed ones, and the last of many callers
                // would wait for a deadline of each request before its own.
                List<TPart> unsent = TakeAll();
                Exception ofUnsent = (failure as EtcdException)?.AsNotSent() ?? failure;
                group.ForEach(part => part.Fail(failure));
                unsent.ForEach(part => part.Fail(ofUnsent));
            }
        }
    }

    private List<TPart> TakeGroup()
    {
        List<TPart> group = [];
        HashSet<string> keys = new(StringComparer.Ordinal);
        long bytes = 0;
        lock (_lock)
        {
            while (_waiting.First is { Value: var next })
            {
                if (!next.Cancel.IsCancellationRequested)
                {
                    if (!TxnBatch.HasRoomAfter(group.Count, bytes) || (next.ContestedKey is { } key && !keys.Add(key)))
                    {
                        break;
                    }

                    group.Add(next);
                    bytes += next.RequestBytes;
                }

                _waiting.RemoveFirst();
                _waitingBytes -= next.PayloadBytes;
            }

            _isSending = group.Count > 0;
        }

        return group;
    }

    private List<TPart> TakeAll()
    {
        lock (_lock)
        {
            List<TPart> all = [.. _waiting.Where(part => !part.Cancel.IsCancellationRequested)];
            _waiting.Clear();
            _waitingBytes = 0;
            return all;
        }
    }

    private void ReturnUnsettled(List<TPart> group)
    {
        lock (_lock)
        {
            for (int i = group.Count - 1; i >= 0; i--)
            {
                if (!group[i].IsSettled)
                {
                    _waiting.AddFirst(group[i]);
                    _waitingBytes += group[i].PayloadBytes;
                }
            }
        }
    }
}

/// <summary>One caller's transaction in a <see cref="GroupCommitter{TPart}"/>.</summary>
internal interface IGroupPart
{
    /// <summary>Parts with the same key never share a request: etcd refuses one that writes a key twice, and checks all
    /// guards before it applies any part. Null for a part that can share a request with any other.</summary>
    string? ContestedKey { get; }

    int PayloadBytes { get; }

    /// <summary>The most that the part adds to a request.</summary>
    int RequestBytes { get; }

    /// <summary>A part that is cancelled while it waits is not sent.</summary>
    CancellationToken Cancel { get; }

    bool IsSettled { get; }

    /// <summary>Its request has failed, or the request that it waited for.</summary>
    void Fail(Exception failure);
}
