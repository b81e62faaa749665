using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Calls;

/// <summary>What one process sends to another at once: its own address, and then any number of items. Another format
/// would be offered under another name. Pure.</summary>
internal static class CallFrame
{
    /// <summary>A frame of this size takes no further item. No item is larger.</summary>
    public const int FullBytes = 100 * 1024;

    private enum Tag
    {
        Ping = 1,
        Pong = 2,
        Calls = 3,
        Reply = 4,
        Declined = 5,
    }

    public static IEnumerable<byte[]> Encode(string sender, IReadOnlyList<CallItem> items)
    {
        for (int next = 0; next < items.Count;)
        {
            using var bytes = new MemoryStream();
            using (var to = new CodedOutputStream(bytes, leaveOpen: true))
            {
                to.WriteString(sender);
                while (next < items.Count && to.Position < FullBytes)
                {
                    Write(to, items[next++]);
                }
            }

            yield return bytes.ToArray();
        }
    }

    /// <exception cref="InvalidProtocolBufferException">It is damaged.</exception>
    /// <exception cref="InvalidDataException">It has an unknown item.</exception>
    public static (string Sender, List<CallItem> Items) Decode(byte[] frame)
    {
        using var from = new CodedInputStream(frame);
        string sender = from.ReadString();
        List<CallItem> items = [];
        while (!from.IsAtEnd)
        {
            items.Add((Tag)from.ReadEnum() switch
            {
                Tag.Ping => new CallItem.Ping(),
                Tag.Pong => new CallItem.Pong(),
                Tag.Calls =>
                    new CallItem.Calls(from.ReadInt64(), from.ReadString(), from.ReadString(), ReadCalls(from)),
                Tag.Reply => new CallItem.Reply(from.ReadInt64(), from.ReadInt32(), from.ReadBytes()),
                Tag.Declined => new CallItem.Declined(from.ReadInt64(), (Decline)from.ReadEnum()),
                var tag => throw new InvalidDataException($"A frame has the unknown item {tag}."),
            });
        }

        return (sender, items);
    }

    private static List<StoredMessage> ReadCalls(CodedInputStream from)
    {
        List<StoredMessage> calls = [];
        for (int left = from.ReadInt32(); left > 0; left--)
        {
            calls.Add(new StoredMessage(from.ReadString(), from.ReadBytes()));
        }

        return calls;
    }

    private static void Write(CodedOutputStream to, CallItem item)
    {
        switch (item)
        {
            case CallItem.Calls calls:
                to.WriteEnum((int)Tag.Calls);
                to.WriteInt64(calls.Group);
                to.WriteString(calls.Kind);
                to.WriteString(calls.Entity);
                to.WriteInt32(calls.Entries.Count);
                foreach (StoredMessage call in calls.Entries)
                {
                    to.WriteString(call.Name);
                    to.WriteBytes(call.Value);
                }

                break;
            case CallItem.Reply reply:
                to.WriteEnum((int)Tag.Reply);
                to.WriteInt64(reply.Group);
                to.WriteInt32(reply.Index);
                to.WriteBytes(reply.Value);
                break;
            case CallItem.Declined declined:
                to.WriteEnum((int)Tag.Declined);
                to.WriteInt64(declined.Group);
                to.WriteEnum((int)declined.Reason);
                break;
            default:
                to.WriteEnum((int)(item is CallItem.Ping ? Tag.Ping : Tag.Pong));
                break;
        }
    }
}

/// <summary>One message between a caller and an owner. A group is numbered by its caller.</summary>
internal abstract record CallItem
{
    public sealed record Ping : CallItem;

    public sealed record Pong : CallItem;

    public sealed record Calls(long Group, string Kind, string Entity, IReadOnlyList<StoredMessage> Entries) : CallItem;

    public sealed record Reply(long Group, int Index, ByteString Value) : CallItem;

    public sealed record Declined(long Group, Decline Reason) : CallItem;
}
