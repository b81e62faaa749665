using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities.Ids;

/// <summary>Finds out what has become of the stored command that has the key of an id. Thread-safe.</summary>
internal sealed class IdKeyClient(OrchestratorSetting setting, EntityInboxKeys keys)
{
    /// <summary>For a command that was not stored, because another has the key of its id.</summary>
    /// <returns>Null if the key has just expired. The partition may still know the id.</returns>
    /// <exception cref="EtcdException">It could not be read.</exception>
    public async Task<IdHolder?> ReadAsync(OutgoingMessage command)
    {
        string key = keys.Seen(command.To, NameOf(command));
        if ((await ReadAsync(key).ConfigureAwait(false))?.ToStringUtf8() is not { } entry)
        {
            return null;
        }

        // One commit removes the entry and stores the reply, so the reply is read last.
        if (await ReadAsync(keys.Entry(command.To, entry)).ConfigureAwait(false) is { } waiting)
        {
            return new IdHolder.Waiting(entry, IsCall: new StoredMessage(entry, waiting).Header?.Callers is not null);
        }

        if (await ReadAsync(keys.ReplyOf(entry)).ConfigureAwait(false) is { } reply)
        {
            return StoredReply.IsFailure(reply) ? new IdHolder.Failed(entry) : new IdHolder.Replied(entry, reply);
        }

        // The key is deleted together with a reply that expires, and with an enqueued command that is given up.
        string? holder = (await ReadAsync(key).ConfigureAwait(false))?.ToStringUtf8();
        return entry.Equals(holder, StringComparison.Ordinal) ? new IdHolder.Delivered(entry) : null;
    }

    /// <summary>Whether the holder is the same command, as far as that can be known.</summary>
    public static bool IsRepetition(OutgoingMessage command, IdHolder holder) =>
        new EntityCommand(new StoredMessage(command.Stamp, command.Value)).Matches(holder.Fingerprint);

    /// <summary>Whether the holder was applied, rather than being a dead letter, the retry of one, or discarded.
    /// </summary>
    public async Task<bool> WasAppliedAsync(OutgoingMessage command, IdHolder.Delivered holder)
    {
        var pending = new IdHold(keys.TracesOf(command.To, holder.Entry, NameOf(command)));
        var read = new TxnRequest
        {
            Compare = { Guard.Value(keys.Seen(command.To, NameOf(command))).EqualTo(holder.Entry) },
            Success = { pending.Reads() },
        };
        TxnResponse found = await new EtcdCommitStore(setting.Etcd).TxnAsync(read).ConfigureAwait(false);
        return found.Succeeded && !pending.Holds(found.Responses.Select(range => range.ResponseRange));
    }

    /// <summary>For a command whose id a different one has.</summary>
    public async Task<JobException> RefusalOfAsync(OutgoingMessage command, IdHolder holder)
    {
        string type = new StoredMessage(command.Stamp, command.Value).Header!.Type;
        bool wasApplied = holder is IdHolder.Delivered enqueued
            ? await WasAppliedAsync(command, enqueued).ConfigureAwait(false)
            : holder is IdHolder.Replied;
        if (wasApplied)
        {
            return new JobException(JobException.NotDeliveredCode, StoredReply.WhyIdIsTaken(type, command.Id!));
        }

        // This command may have had the id first, long ago. Only the partition knows that, and refuses the holder then.
        return new JobException(
            JobException.NotDeliveredCode,
            $"{type} was not stored, because a different command to this entity has the id {command.Id}, and is "
                + "waiting or a dead letter. An earlier attempt may have been applied, so repeat it with the same id "
                + "when the other is gone.",
            isOutcomeUnknown: true);
    }

    private static string NameOf(OutgoingMessage command) =>
        InboxKeys.SeenNameAt(command.Entity, InboxKeys.SeenName(command.Id, command.Stamp));

    private async Task<ByteString?> ReadAsync(string key) =>
        (await setting.Reads.GetAsync(key).ConfigureAwait(false))?.Value;
}

/// <summary>The stored command that has the key of an id.</summary>
/// <param name="Entry">Its name in the inbox.</param>
internal closed record IdHolder(string Entry)
{
    public Fingerprint Fingerprint => new(InboxKeys.FingerprintOf(Entry));

    public sealed record Waiting(string Entry, bool IsCall) : IdHolder(Entry);

    /// <summary>A call that has left its id free. Its key stays until another command replaces it, because its request
    /// may still arrive a second time.</summary>
    public sealed record Failed(string Entry) : IdHolder(Entry);

    /// <summary>A call that was applied.</summary>
    public sealed record Replied(string Entry, ByteString Reply) : IdHolder(Entry);

    /// <summary>An enqueued command that has left the inbox. It was applied, or has become a dead letter.</summary>
    public sealed record Delivered(string Entry) : IdHolder(Entry);
}
