using System.Runtime.InteropServices;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The batches that the brokers do not have yet, in order. Nothing expires here, and the longer a partition
/// waits for its turn, the more of its messages leave in one request (decision 0057). Thread-safe.</summary>
/// <param name="maxBytes">Of the messages that wait. A batch stays in memory until its last message is done, so twice
/// as much may be held.</param>
/// <param name="advanced">Is called when messages are done.</param>
internal sealed class SendWindow(long maxBytes, Action advanced)
{
    /// <summary>About the objects of a change and its message, beside their contents.</summary>
    private const int BytesForEachChange = 256;

    private readonly Lock _gate = new();
    private readonly Dictionary<long, QueuedBatch> _batches = [];
    private TaskCompletionSource? _changed;
    private TaskCompletionSource? _room;
    private long _oldest;
    private long _parcels;
    private int _encoding;
    private long _remainingBytes;
    private long _heldBytes;
    private long _uncommittedBytes;
    private long _usefulBytes = 1;

    /// <summary>Completes at the next change for the sender. Read it before looking for a batch.</summary>
    public Task Changed
    {
        get
        {
            lock (_gate)
            {
                return (_changed ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
            }
        }
    }

    /// <summary>Completes when another batch fits, and could make a request larger.</summary>
    public Task Room
    {
        get
        {
            lock (_gate)
            {
                return HasRoom
                    ? Task.CompletedTask
                    : (_room ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
            }
        }
    }

    public QueuedBatch? Oldest
    {
        get
        {
            lock (_gate)
            {
                return _batches.GetValueOrDefault(_oldest);
            }
        }
    }

    // The size of a batch is unknown until it is encoded.
    private bool HasRoom => _encoding is 0 && _heldBytes < 2 * maxBytes
        && _remainingBytes - _uncommittedBytes < Math.Min(maxBytes, _usefulBytes);

    /// <summary>The first batch from this number on that is not done.</summary>
    public QueuedBatch? FirstPending(long from = 0)
    {
        lock (_gate)
        {
            for (long at = Math.Max(from, _oldest); _batches.TryGetValue(at, out QueuedBatch? batch); at++)
            {
                if (!batch.IsDone)
                {
                    return batch;
                }
            }

            return null;
        }
    }

    /// <param name="batch">Its failure to encode is thrown when it is the first that is not done.</param>
    /// <param name="encode">Runs on the thread pool.</param>
    public void Add(QueuedBatch batch, Func<List<Parcel>> encode)
    {
        lock (_gate)
        {
            batch.Encoding = Task.Run(() => Encoded(batch, encode()));
            batch.Number = _oldest + _batches.Count;
            _batches.Add(batch.Number, batch);
            _encoding++;
            Signal(ref _changed);
        }
    }

    /// <summary>Takes the final messages of a batch. Call it for the batches in their order.</summary>
    public void Complete(QueuedBatch batch, List<Parcel> parcels)
    {
        long bytes = 0;
        foreach (Parcel parcel in parcels)
        {
            (parcel.Batch, parcel.Number) = (batch, _parcels++);
            bytes += parcel.Size;
        }

        lock (_gate)
        {
            (batch.Parcels, batch.Remaining) = (parcels, parcels.Count);
            Count(batch, bytes - batch.RemainingBytes);
            EndIfDone(batch);
            OfferRoom();
        }
    }

    /// <summary>These messages need not be sent again.</summary>
    public void Done(List<Parcel> parcels)
    {
        // First, so that it cannot hide a failure of the next batch.
        advanced();
        lock (_gate)
        {
            foreach (Parcel parcel in CollectionsMarshal.AsSpan(parcels))
            {
                parcel.IsDone = true;
                parcel.Batch!.Remaining--;
                Count(parcel.Batch, -parcel.Size);
                EndIfDone(parcel.Batch);
            }

            OfferRoom();
        }
    }

    /// <param name="usefulBytes">Beyond this many, more messages would make no request larger.</param>
    /// <param name="uncommittedBytes">Are confirmed, and wait only for the end of their transaction.</param>
    public void Update(long usefulBytes, long uncommittedBytes)
    {
        lock (_gate)
        {
            (_usefulBytes, _uncommittedBytes) = (usefulBytes, uncommittedBytes);
            OfferRoom();
        }
    }

    /// <summary>Lets the sender try a batch again whose failure was reported.</summary>
    public void Retry(QueuedBatch batch)
    {
        lock (_gate)
        {
            batch.Outcome = new(TaskCreationOptions.RunContinuationsAsynchronously);
            Signal(ref _changed);
        }
    }

    /// <summary>Call it when that batch is done.</summary>
    public void RemoveOldest()
    {
        lock (_gate)
        {
            _heldBytes -= _batches[_oldest].HeldBytes;
            _batches.Remove(_oldest++);
            OfferRoom();
        }
    }

    /// <summary>Drops the newest batch, unless one of its messages has left. No batch may be added afterwards.
    /// </summary>
    public bool TryWithdrawNewest()
    {
        lock (_gate)
        {
            long newest = _oldest + _batches.Count - 1;
            return _batches[newest].TryWithdraw() && _batches.Remove(newest);
        }
    }

    private static void Signal(ref TaskCompletionSource? waiting)
    {
        waiting?.SetResult();
        waiting = null;
    }

    private List<Parcel> Encoded(QueuedBatch batch, List<Parcel> parcels)
    {
        (long bytes, long ofChanges) = (parcels.Sum(one => one.Size), 0);
        foreach (Change change in batch.Changes.Span)
        {
            ofChanges += change.SizeBytes + BytesForEachChange;
        }

        lock (_gate)
        {
            _encoding--;
            _heldBytes += batch.HeldBytes = Math.Max(bytes, ofChanges);
            Count(batch, bytes);
            OfferRoom();
        }

        return parcels;
    }

    private void Count(QueuedBatch batch, long bytes)
    {
        batch.RemainingBytes += bytes;
        _remainingBytes += bytes;
    }

    private void EndIfDone(QueuedBatch batch)
    {
        if (batch.IsDone)
        {
            // A message that was cut to its key has become smaller since it was counted.
            Count(batch, -batch.RemainingBytes);
            batch.Outcome.TrySetResult();
        }
    }

    private void OfferRoom()
    {
        if (HasRoom)
        {
            Signal(ref _room);
        }
    }
}
