using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Activations;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Inboxes;

/// <summary>Says when the key of a command's id may be deleted. Those of one commit are stored together, in an
/// <i>expiry record</i> that is named by the earliest of their times. Pure.</summary>
/// <param name="Job">The path of the receiver.</param>
/// <param name="Name">Of the id's key; see <see cref="InboxKeys.Seen"/>.</param>
/// <param name="Entry">The command's entry, which is also the value of the id's key. Null if the key is unique to one
/// call, and need not wait for the command.</param>
/// <param name="Until">In Unix seconds.</param>
internal sealed record RememberedId(
    [property: JsonPropertyName("j")] string Job,
    [property: JsonPropertyName("n")] string Name,
    [property: JsonPropertyName("e")] string? Entry,
    [property: JsonPropertyName("u")] long Until)
{
    /// <summary>Added to each window, for the request's own time and for the difference between two clocks.</summary>
    public const int SlackSeconds = 30;

    private const int MaxRecheckSeconds = 3_600;

    /// <summary>Null unless its sender may be retried.</summary>
    [JsonPropertyName("h")]
    public IdHold? Hold { get; init; }

    /// <param name="name">Unique, so that it replaces no other record.</param>
    public static RequestOp PutRecord(InboxKeys keys, string name, List<RememberedId> ids) => Op.Put(
        ByteString.CopyFromUtf8(keys.ExpiryRecord(ids.Min(id => id.Until), name)),
        ByteString.CopyFrom(JsonSerializer.SerializeToUtf8Bytes(ids, DurableJson.Default.ListRememberedId)));

    /// <returns>Null if the record is damaged.</returns>
    public static List<RememberedId>? ParseRecord(ByteString value)
    {
        try
        {
            List<RememberedId>? ids = JsonSerializer.Deserialize(value.Span, DurableJson.Default.ListRememberedId);
            return ids?.TrueForAll(id => id is { Job: not null, Name: not null }) is true ? ids : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Whether the answer to <see cref="Forget"/> shows that the command still waits.</summary>
    public static bool IsWaiting(ResponseOp answer) => answer.ResponseTxn is { Succeeded: false };

    /// <summary>Deletes the key, unless the command waits, is a dead letter, or was one and is being retried.</summary>
    public RequestOp Forget(InboxKeys keys)
    {
        string key = keys.Seen(Job, Name);
        if (Entry is null)
        {
            return Op.Delete(key);
        }

        // A record also lists the attempts that were refused, whose keys belong to other commands.
        var ifOwn = new TxnRequest { Compare = { Guard.Value(key).EqualTo(Entry) }, Success = { Op.Delete(key) } };
        List<RequestOp> deletions = [Op.Txn(ifOwn)];
        if (keys.ReplyOf(Entry) is { } reply)
        {
            deletions.Add(Op.Delete(reply));
        }

        return Op.Txn(new TxnRequest
        {
            Compare =
            {
                Guard.IsAbsent(keys.Entry(Job, Entry)),
                Guard.IsAbsent(keys.Entry(Job, keys.DeadLetterOf(Entry))),
                Guard.CreateRevision(KeyRange.Prefix($"{key}/")).EqualTo(0),
            },
            Success = { deletions },
        });
    }

    /// <summary>With the time of the next check. The intervals double, so that an old backlog costs little.</summary>
    public RememberedId Postponed(DateTimeOffset now)
    {
        long age = (long)(now - InboxKeys.StampedAt(Entry!)).TotalSeconds;
        return this with { Until = now.ToUnixTimeSeconds() + Math.Clamp(age, SlackSeconds, MaxRecheckSeconds) };
    }
}
