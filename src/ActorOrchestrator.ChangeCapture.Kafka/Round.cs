using System.Collections.Concurrent;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The messages that a producer sends until it has none left, or one fails. Batches join while it runs, so a
/// busy feed stays in one round.</summary>
/// <remarks>The sender selects messages, and the producer's thread reports their outcomes.</remarks>
internal sealed class Round(SendWindow window, Allowance allowance, ClientOptions options)
{
    private readonly bool _hasFence = options.HasFence;
    private readonly long _messageBytes = options.MessageBytes;
    private readonly List<Parcel> _uncommitted = [];
    private long _uncommittedBytes;

    public Allowance Allowance => allowance;

    /// <summary>The bytes of a record batch, for the topics that take less than the producer allows.</summary>
    public ImmutableDictionary<string, long> Caps { get; init; } = ImmutableDictionary<string, long>.Empty;

    /// <summary>Takes the time by which the brokers have extended their throttling.</summary>
    public Action<TimeSpan> Throttled { get; init; } = static _ => { };

    /// <summary>Selected messages that the producer has not seen yet.</summary>
    public ConcurrentQueue<List<Parcel>> Joining { get; } = [];

    public int Batches { get; private set; }

    public long Messages { get; private set; }

    /// <summary>Whether later batches must wait for the next round.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The messages that have failed, and those that were confirmed behind a failed one of their key.
    /// </summary>
    public List<Parcel> Failed { get; } = [];

    /// <summary>The messages of the next batch that belong to this round. An oversized message is a round of its own.
    /// If it fails the feed, all that precedes it has then been delivered, and nothing that follows it.</summary>
    public List<Parcel> Select(QueuedBatch batch)
    {
        IsClosed = batch.IsAlone;
        if (batch.IsAlone && Messages > 0)
        {
            return [];
        }

        List<Parcel> selected = new(batch.Remaining);
        foreach (Parcel parcel in batch.Parcels!)
        {
            if (parcel.IsDone || batch.SuspectTopic?.Equals(parcel.Topic, StringComparison.Ordinal) is false)
            {
                continue;
            }

            bool isOversized = IsOversized(parcel);
            if (!isOversized || Messages + selected.Count is 0)
            {
                parcel.IsSent = false;
                selected.Add(parcel);
            }

            if (isOversized || selected.Count == batch.MostMessages)
            {
                IsClosed = true;
                break;
            }
        }

        (Batches, Messages) = (Batches + Math.Min(1, selected.Count), Messages + selected.Count);
        batch.RemainingBeforeRound = batch.Remaining;
        return selected;
    }

    /// <summary>Takes a record batch whose messages all have an outcome.</summary>
    public void Ended(List<Parcel> sent, long bytes, bool isConfirmed)
    {
        if (!isConfirmed)
        {
            Settle(sent);
        }
        else if (_hasFence)
        {
            _uncommitted.AddRange(sent);
            _uncommittedBytes += bytes;
        }
        else
        {
            window.Done(sent);
        }
    }

    public void Committed()
    {
        window.Done(_uncommitted);
        _uncommitted.Clear();
        _uncommittedBytes = 0;
    }

    /// <inheritdoc cref="SendWindow.Update" path="/param[@name='usefulBytes']"/>
    public void AskFor(long usefulBytes) => window.Update(usefulBytes, _uncommittedBytes);

    private bool IsOversized(Parcel parcel) => parcel.Size > _messageBytes
        || (!Caps.IsEmpty && Caps.TryGetValue(parcel.Topic, out long cap) && parcel.Size > cap);

    /// <summary>What was confirmed is done, unless it follows a failed message of its key, which would then be the
    /// last. Messages without a key count as one key. Of a transaction, nothing counts.</summary>
    private void Settle(List<Parcel> sent)
    {
        HashSet<(int?, string?)> failedKeys = [];
        List<Parcel> done = [];
        foreach (Parcel one in sent)
        {
            (int?, string?) key =
                (one.Message.Partition, one.Message.Key is { } bytes ? Convert.ToHexString(bytes) : null);
            if (one.Failure is null && !_hasFence && !failedKeys.Contains(key))
            {
                done.Add(one);
            }
            else
            {
                failedKeys.Add(key);
                Failed.Add(one);
            }
        }

        if (done is not [])
        {
            window.Done(done);
        }
    }
}
