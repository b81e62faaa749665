using Confluent.Kafka;
using Message = ActorOrchestrator.ChangeCapture.Messages.Message;

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>A message until the brokers have it.</summary>
internal sealed class Parcel(Message message, Change change)
{
    /// <summary>What a record needs beside its key and value, about.</summary>
    private const int RecordBytes = 32;

    public Message Message { get; set; } = message;

    public Change Change => change;

    public string Topic => Message.Topic;

    public long Size => RecordBytes + (Message.Key?.LongLength ?? 0) + (Message.Value?.LongLength ?? 0);

    /// <summary>Of the part of its key that chooses the partition; null if the whole key does.</summary>
    public int? Hash { get; init; }

    /// <summary>Whether only its key is left.</summary>
    public bool IsCut { get; set; }

    /// <summary>Of its last attempt; null if that was confirmed.</summary>
    public Error? Failure { get; set; }
}
