using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Passes a partition's next record batch to librdkafka as soon as its last one is confirmed, so the work for
/// one partition overlaps the round trips of the others (decision 0057).</summary>
internal sealed class RoundPump(
    IProducerClient client, PartitionBatches batches, PartitionCounts counts, ClientOptions options, TimeProvider time)
{
    /// <summary>Pausing and resuming wait for another thread, so small record batches share these calls.</summary>
    private const int BytesForEachPause = 256 << 10;

    private readonly ConcurrentQueue<Round> _added = [];
    private readonly ExpiryGuard _guard = new(client, batches, options.Expiry, time);
    private volatile bool _isClosed;

    /// <summary>Any thread may call it. A <see cref="Run"/> that is in progress begins to send this round too.
    /// </summary>
    public void Add(Round round)
    {
        _added.Enqueue(round);
        if (round.Overlaps)
        {
            client.EndWait();
        }
    }

    /// <summary>Any thread may call it. Every <see cref="Run"/> then throws.</summary>
    public void Close() => _isClosed = true;

    /// <summary>Blocks until the round has ended. An exception closes the pump.</summary>
    public void Run(Round round, bool beginsTransaction, Action requireSession, CancellationToken cancel)
    {
        try
        {
            Pump(round, takesAll: beginsTransaction, requireSession, cancel);
        }
        catch
        {
            // The next round may be waiting already, and must not overtake the rest of this one.
            Close();
            throw;
        }
    }

    private void Pump(Round round, bool takesAll, Action requireSession, CancellationToken cancel)
    {
        while (true)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            while (_added.TryDequeue(out Round? added))
            {
                added.Began = time.GetTimestamp();
                batches.Add(added);
            }

            _guard.Check(round);
            if (batches.HasEnded(round))
            {
                return;
            }

            cancel.ThrowIfCancellationRequested();
            if (Take(takesAll) is [_, ..] queues)
            {
                Send(queues, requireSession);
                takesAll = false;
                continue;
            }

            client.Wait(ProducerThread.PollInterval);
        }
    }

    private List<PartitionQueue> Take(bool takesAll) => client.CanPause || batches.InFlight is 0
        ? batches.Take(client.CanPause && !takesAll ? BytesForEachPause : long.MaxValue)
        : [];

    private void Send(List<PartitionQueue> queues, Action requireSession)
    {
        bool areHeld = client.TryHold(queues.SelectMany(queue => queue.PartitionsToPause));
        long began = time.GetTimestamp();

        // A partition's first message adds it to a transaction, and a late one would cost a further round trip. If a
        // topic is unknown, only these messages leave: they need no pause, and their outcomes show the cause.
        bool isComplete = queues.TrueForAll(queue => TryQueue([queue.Batch[0]], began, requireSession))
            && areHeld
            && queues.TrueForAll(queue => queue.Batch[0].Failure is not null
                || TryQueue(CollectionsMarshal.AsSpan(queue.Batch)[1..], began, requireSession));
        if (!isComplete)
        {
            batches.PutBack();
        }

        client.Release();
    }

    /// <returns>False if the rest must wait until nothing is in flight.</returns>
    private bool TryQueue(ReadOnlySpan<Parcel> parcels, long began, Action requireSession)
    {
        TimeSpan limit = options.Linger / 2;
        foreach (Parcel parcel in parcels)
        {
            requireSession();
            if (batches.InFlight > 0 && time.GetElapsedTime(began) > limit)
            {
                // The process has stalled, so the first messages could leave or expire without this one.
                return false;
            }

            Error? refusal = client.Queue(parcel);
            if ((refusal?.Code is ErrorCode.Local_QueueFull && batches.InFlight > 0)
                || (refusal?.Code is ErrorCode.Local_UnknownPartition && counts.IsOutdated(parcel.Topic)))
            {
                return false;
            }

            parcel.Failure = refusal;
            batches.Sent(parcel);
            if (refusal is not null)
            {
                // This stops the round. A topic can become available at any moment, so the batch ends here too.
                batches.Reported(parcel);
                break;
            }
        }

        return true;
    }
}
