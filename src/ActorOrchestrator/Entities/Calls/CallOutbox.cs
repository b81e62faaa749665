namespace ActorOrchestrator.Entities.Calls;

/// <summary>Gathers the items for each process into frames, because a frame costs much more than an item.
/// Thread-safe.</summary>
/// <param name="isSimulated">Whether all runs on one thread.</param>
internal sealed class CallOutbox(ICallTransport transport, bool isSimulated) : IThreadPoolWorkItem
{
    private readonly Lock _lock = new();
    private Dictionary<string, List<CallItem>> _waiting = new(StringComparer.Ordinal);
    private int _isDue;

    /// <summary>Sends an item soon, with all that wait by then.</summary>
    public void Send(string address, CallItem item)
    {
        Add(address, item);
        if (isSimulated)
        {
            Flush();
        }
        else if (Interlocked.Exchange(ref _isDue, 1) == 0)
        {
            // It queues behind the work that is ready, which may add more items. An idle process sends at once.
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        }
    }

    /// <summary>Keeps an item until the next <see cref="Flush"/>.</summary>
    public void Add(string address, CallItem item)
    {
        lock (_lock)
        {
            if (!_waiting.TryGetValue(address, out List<CallItem>? items))
            {
                _waiting[address] = items = [];
            }

            items.Add(item);
        }
    }

    public void Flush()
    {
        Dictionary<string, List<CallItem>> taken;
        lock (_lock)
        {
            if (_waiting.Count == 0)
            {
                return;
            }

            taken = _waiting;
            _waiting = new(StringComparer.Ordinal);
        }

        foreach ((string address, List<CallItem> items) in taken)
        {
            foreach (byte[] frame in CallFrame.Encode(transport.Address, items))
            {
                transport.Send(address, frame);
            }
        }
    }

    void IThreadPoolWorkItem.Execute()
    {
        Volatile.Write(ref _isDue, 0);
        Flush();
    }
}
