using System.Runtime.InteropServices;
using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Passes record batches to librdkafka as earlier ones are confirmed, so the work for one partition overlaps
/// the round trips of the others (decision 0057). For the producer's thread.</summary>
internal sealed class RoundPump(
    IProducerClient client, PartitionBatches batches, PartitionCounts counts, ClientOptions options, TimeProvider time)
{
    /// <summary>Pausing and resuming wait for another thread, so small record batches share these calls.</summary>
    private const int BytesForEachPause = 256 << 10;

    /// <summary>The default of Kafka Streams.</summary>
    private static readonly TimeSpan ShortestTransaction = TimeSpan.FromMilliseconds(100);

    private readonly ExpiryGuard _guard = new(client, batches, options.Expiry);
    private readonly TimeSpan _stall = options.Linger / 2;
    private readonly TimeSpan _longestTransaction = options.LongestTransaction;
    private volatile bool _isClosed;
    private TimeSpan _throttledUntil;
    private TimeSpan _throttleReportedUntil;

    /// <summary>Whether a transaction has begun, and was not committed.</summary>
    public bool IsInTransaction { get; private set; }

    public bool HasFenced { get; private set; }

    private TimeSpan Now => time.GetElapsedTime(0);

    /// <summary>Any thread may call it. Every <see cref="Run"/> then throws.</summary>
    public void Close() => _isClosed = true;

    /// <summary>A broker does not read its connection for so long, and a request would only wait there and expire.
    /// </summary>
    public void Throttled(TimeSpan pause) => _throttledUntil = Max(_throttledUntil, Now + pause);

    /// <summary>Blocks until the round has ended, and nothing is in flight. After an exception, or a failure in a
    /// transaction, the producer must not be used again.</summary>
    public void Run(Round round, Action requireSession, CancellationToken cancel)
    {
        batches.Begin(round);
        do
        {
            if (options.HasFence)
            {
                BeginTransaction(requireSession);
            }

            Pump(round, requireSession, cancel);
            if (options.HasFence && !batches.IsStopped)
            {
                requireSession();
                client.CommitTransaction(options.Expiry);
                IsInTransaction = false;
                round.Committed();
                round.AskFor(batches.UsefulBytes);
            }
        }
        while (!batches.IsStopped && (batches.HasWaiting || !round.Joining.IsEmpty));
    }

    private static TimeSpan Max(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private void BeginTransaction(Action requireSession)
    {
        if (!HasFenced)
        {
            requireSession();
            client.InitTransactions(Limits.Connect);
            HasFenced = true;
        }

        client.BeginTransaction();
        IsInTransaction = true;
    }

    /// <summary>Returns when nothing is in flight, and nothing more can be sent or a commit is due.</summary>
    private void Pump(Round round, Action requireSession, CancellationToken cancel)
    {
        (TimeSpan began, int requests, bool isCommitDue) = (Now, 0, false);
        while (true)
        {
            ObjectDisposedException.ThrowIf(_isClosed, this);
            TimeSpan now = Now;
            CatchUp(round, now);

            // A commit writes a marker to each partition that it has touched, so it follows a pass over all of them.
            isCommitDue |= options.HasFence && requests > 0
                && now - began >= (requests < batches.ActiveQueues ? _longestTransaction : ShortestTransaction);
            if (batches.InFlight.Count is 0 && (batches.IsStopped || isCommitDue || !batches.HasWaiting))
            {
                return;
            }

            cancel.ThrowIfCancellationRequested();
            bool beginsTransaction = options.HasFence && requests is 0;
            if (!isCommitDue && MaySend(round, now) && Take(takesAll: beginsTransaction) is [_, ..] queues)
            {
                Send(queues, requireSession);
                requests += queues.Count;
            }
            else if (batches.InFlight.Count > 0 || now < _throttledUntil)
            {
                client.Wait(ProducerThread.PollInterval);
            }
        }
    }

    private void CatchUp(Round round, TimeSpan now)
    {
        batches.Collect(now);
        while (round.Joining.TryDequeue(out List<Parcel>? parcels))
        {
            batches.Add(parcels);
        }

        round.AskFor(batches.UsefulBytes);
        _guard.Check(now);
        if (_throttledUntil - Max(_throttleReportedUntil, now) is { Ticks: > 0 } longer)
        {
            _throttleReportedUntil = _throttledUntil;
            round.Allowance.Throttled(_throttledUntil - now);
            round.Throttled(longer);
        }
    }

    private bool MaySend(Round round, TimeSpan now) => now >= _throttledUntil && (batches.InFlight.Count is 0
        || (client.CanPause && !_guard.IsHolding && now - batches.InFlight[0].SentAt <= round.Allowance.Slow));

    private List<PartitionQueue> Take(bool takesAll) =>
        batches.Take(client.CanPause && !takesAll ? BytesForEachPause : long.MaxValue);

    private void Send(List<PartitionQueue> queues, Action requireSession)
    {
        bool areHeld = client.TryHold(queues.SelectMany(queue => queue.PartitionsToPause));
        TimeSpan began = Now;

        // A partition's first message adds it to a transaction, and a late one would cost a further round trip. If a
        // topic is unknown, only these messages leave: they need no pause, and their outcomes show the cause.
        bool isComplete = queues.TrueForAll(queue => TryQueue([queue.Batch[0]], began, requireSession))
            && areHeld
            && queues.TrueForAll(queue => queue.HasFailed
                || TryQueue(CollectionsMarshal.AsSpan(queue.Batch)[1..], began, requireSession));
        if (!isComplete)
        {
            batches.PutBack(queues);
        }

        client.Release();
    }

    /// <returns>False if the rest must wait until nothing is in flight.</returns>
    private bool TryQueue(ReadOnlySpan<Parcel> parcels, TimeSpan began, Action requireSession)
    {
        foreach (Parcel parcel in parcels)
        {
            requireSession();
            if (batches.InFlight.Count > 0 && Now - began > _stall)
            {
                // The process has stalled, so the first messages could leave or expire without this one.
                return false;
            }

            Error? refusal = client.Queue(parcel);
            if ((refusal?.Code is ErrorCode.Local_QueueFull && batches.InFlight.Count > 0)
                || (refusal?.Code is ErrorCode.Local_UnknownPartition && counts.IsOutdated(parcel.Topic)))
            {
                return false;
            }

            parcel.Failure = refusal;
            batches.Sent(parcel, began);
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
