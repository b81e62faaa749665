using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The calls to one librdkafka producer (decision 0056). They block, and one thread at a time makes them.
/// Disposing drops what is still queued.</summary>
/// <remarks>The methods for transactions and metadata throw <see cref="KafkaException"/>.</remarks>
internal interface IProducerClient : IDisposable
{
    /// <summary>Whether it can hold the messages of some partitions while those of others are in flight.</summary>
    bool CanPause { get; }

    /// <summary>Keeps the messages of these partitions in the queue until <see cref="Release"/>, which must follow
    /// whatever the result is.</summary>
    /// <returns>False if one of the topics is unknown.</returns>
    bool TryHold(IEnumerable<(string Topic, int Partition)> partitions);

    /// <summary>Copies a message into the producer's queue.</summary>
    /// <returns>Null if it is queued. A later call then sets its <see cref="Parcel.Failure"/>, and reports it.
    /// </returns>
    Error? Queue(Parcel parcel);

    /// <summary>What is queued leaves during the next <see cref="Wait"/>, or earlier.</summary>
    void Release();

    /// <summary>Waits for outcomes, and reports them.</summary>
    void Wait(TimeSpan timeout);

    /// <summary>Ends the current or next <see cref="Wait"/>, if more could be queued. Any thread may call it.</summary>
    void EndWait();

    /// <summary>Serves the callbacks that are waiting.</summary>
    void Poll();

    /// <summary>The number of partitions of each topic that has any.</summary>
    Dictionary<string, int> ReadPartitionCounts(TimeSpan timeout);

    void InitTransactions(TimeSpan timeout);

    void BeginTransaction();

    void CommitTransaction(TimeSpan timeout);

    void AbortTransaction(TimeSpan timeout);
}
