using ActorOrchestrator.ChangeCapture.Changes;
using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>A message until the brokers have it.</summary>
internal sealed class Parcel(in Message message, Change change, int headerBytes = 0)
{
    /// <summary>The most that a record needs beside its key, value and headers.</summary>
    private const int RecordBytes = 40;

    private Message _message = message;

    public ref readonly Message Message => ref _message;

    public Change Change => change;

    public string Topic => Message.Topic;

    public bool IsWatermark => change.Detail is Signal.Watermark;

    /// <summary>At least its bytes in a record batch, before compression.</summary>
    public long Size { get; private set; } = SizeOf(message, headerBytes);

    /// <summary>Of the whole key; whoever changes the key must update it.</summary>
    public int KeyHash { get; set; } = Murmur2.Of(message.Key);

    /// <summary>Of the part of its key that chooses the partition; null if the whole key does.</summary>
    public int? Hash { get; init; }

    /// <summary>Whether only its key is left.</summary>
    public bool IsCut { get; private set; }

    public QueuedBatch? Batch { get; set; }

    /// <summary>Its place among all messages of the sink.</summary>
    public long Number { get; set; }

    /// <summary>Where it waits in its last round.</summary>
    public PartitionQueue? Queue { get; set; }

    /// <summary>Whether that round has passed it to librdkafka.</summary>
    public bool IsSent { get; set; }

    /// <summary>Whether it need not be sent again.</summary>
    public bool IsDone { get; set; }

    /// <summary>Of its last attempt; null if that was confirmed.</summary>
    public Error? Failure { get; set; }

    /// <summary>Leaves out each parcel that has the topic and the outcome of the one before it. That is much faster
    /// than hashing every topic.</summary>
    public static IEnumerable<Parcel> FirstOfEachRun(List<Parcel> parcels)
    {
        Parcel? last = null;
        foreach (Parcel parcel in parcels)
        {
            if (!ReferenceEquals(parcel.Topic, last?.Topic) || !ReferenceEquals(parcel.Failure, last.Failure))
            {
                yield return last = parcel;
            }
        }
    }

    public int PartitionAmong(int partitions) => Message.Partition ?? ((Hash ?? KeyHash) % partitions);

    public void CutTo(Message cut, int cutHeaderBytes) =>
        (_message, Size, KeyHash, IsCut) = (cut, SizeOf(cut, cutHeaderBytes), Murmur2.Of(cut.Key), true);

    private static long SizeOf(in Message message, int headerBytes) =>
        RecordBytes + (message.Key?.LongLength ?? 0) + message.ValueLength + headerBytes;
}
