using System.Text.Json;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Messaging;

/// <summary>The stored form of the messages that one owner of a job leaves to the next.</summary>
/// <param name="Version">Of the format.</param>
/// <param name="Messages">In order.</param>
internal sealed record Backlog(int Version, BacklogEntry[] Messages)
{
    public const int Format = 1;

    /// <summary>A full mailbox fits, and a batch with this as its last part stays below etcd's 1.5 MiB.</summary>
    public const int MaxBytes = 720 * 1024;

    /// <returns>The value to store, and how many of the first messages it holds.</returns>
    public static (ByteString Value, int Count) Write(IEnumerable<JobMessage> messages)
    {
        List<BacklogEntry> entries = [];
        long bytes = 0;
        foreach (JobMessage message in messages)
        {
            // The key names the receiver.
            var entry = new BacklogEntry(message.From, message.Envelope with { To = JobAddress.None });
            bytes += JsonSerializer.SerializeToUtf8Bytes(entry, MessagingJson.Default.BacklogEntry).Length + 1;
            if (bytes > MaxBytes)
            {
                break;
            }

            entries.Add(entry);
        }

        byte[] json =
            JsonSerializer.SerializeToUtf8Bytes(new Backlog(Format, [.. entries]), MessagingJson.Default.Backlog);
        return (UnsafeByteOperations.UnsafeWrap(json), entries.Count);
    }

    /// <returns>Null if the value is not a backlog of this format.</returns>
    public static Backlog? Read(ByteString value)
    {
        try
        {
            Backlog? backlog = JsonSerializer.Deserialize(value.Span, MessagingJson.Default.Backlog);
            bool isWhole = backlog is { Version: Format, Messages: not null }
                && backlog.Messages.All(entry => entry?.Message is { Type.Length: > 0, Body: not null });
            return isWhole ? backlog : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}

/// <summary>One message of a backlog.</summary>
/// <param name="From">The lease of the session that gets the reply.</param>
/// <param name="Message">As it was sent.</param>
internal sealed record BacklogEntry(long From, Envelope Message);
