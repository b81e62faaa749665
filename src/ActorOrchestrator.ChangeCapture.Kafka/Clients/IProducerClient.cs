using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The calls to one librdkafka producer (decision 0056). They block, and one thread at a time makes them.
/// Disposing drops what is still queued.</summary>
/// <remarks>The methods for transactions and metadata throw <see cref="KafkaException"/>.</remarks>
internal interface IProducerClient : IDisposable
{
    /// <summary>Copies a message into the producer's queue.</summary>
    /// <returns>Null if it is queued. If it fails later, a flush sets its <see cref="Parcel.Failure"/>.</returns>
    Error? Queue(Parcel parcel);

    /// <summary>Sends what is queued.</summary>
    /// <returns>Whether the outcome of every queued message is known.</returns>
    bool Flush(TimeSpan timeout);

    /// <summary>Serves the callbacks that are waiting.</summary>
    void Poll();

    /// <summary>The number of partitions of each topic that has any.</summary>
    Dictionary<string, int> ReadPartitionCounts(TimeSpan timeout);

    void InitTransactions(TimeSpan timeout);

    void BeginTransaction();

    void CommitTransaction(TimeSpan timeout);

    void AbortTransaction(TimeSpan timeout);
}
