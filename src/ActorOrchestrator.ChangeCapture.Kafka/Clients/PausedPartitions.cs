using Confluent.Kafka;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The partitions that a producer has paused. The native list refers to them, so it must be disposed before
/// the producer is. Disposing leaves them paused.</summary>
internal sealed unsafe class PausedPartitions : IDisposable
{
    private Librdkafka.PartitionList* _list;

    /// <returns>Whether all of them are paused.</returns>
    public bool TryPause(nint client, IEnumerable<(string Topic, int Partition)> partitions)
    {
        foreach ((string topic, int partition) in partitions)
        {
            _list = _list is null ? Librdkafka.PartitionListNew(1) : _list;
            _ = Librdkafka.PartitionListAdd(_list, topic, partition);
        }

        if (_list is null)
        {
            return true;
        }

        bool arePaused = Librdkafka.PausePartitions(client, _list) is ErrorCode.NoError;
        for (int at = 0; at < _list->Count; at++)
        {
            arePaused &= _list->Elements[at].Error is ErrorCode.NoError;
        }

        return arePaused;
    }

    /// <exception cref="KafkaException">They may still be paused.</exception>
    public void Resume(nint client)
    {
        if (_list is null)
        {
            return;
        }

        // An element has an error only if its topic is unknown, and so not paused.
        ThrowIfFailed(Librdkafka.ResumePartitions(client, _list));
        Dispose();

        // Resuming does not wake the broker threads, which sleep for up to a second, and a flush wakes only those
        // with a connection. A purge reaches all of them, and removes nothing without a flag that selects messages.
        ThrowIfFailed(Librdkafka.Purge(client, Librdkafka.NonBlockingFlag));
    }

    public void Dispose()
    {
        if (_list is not null)
        {
            Librdkafka.PartitionListDestroy(_list);
            _list = null;
        }
    }

    private static void ThrowIfFailed(ErrorCode code)
    {
        if (code is not ErrorCode.NoError)
        {
            throw new KafkaException(code);
        }
    }
}
