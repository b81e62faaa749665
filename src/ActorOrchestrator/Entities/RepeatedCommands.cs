using ActorOrchestrator.Entities.Ids;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Inboxes;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>Recognizes the commands whose ids a partition has handled, and gives them the first result. They do not
/// wait for their entity, so an id is never forgotten while a repetition of it is in the inbox.</summary>
internal sealed class RepeatedCommands(PartitionContext context, IdLog ids, TurnPlanner planner)
{
    private readonly Queue<Dictionary<string, ByteString?>> _answers = new();
    private readonly Dictionary<EntityCommand, ReplyLocation> _reading = [];
    private int _committing;

    /// <summary>The repetitions whose replies are being read.</summary>
    public IEnumerable<EntityCommand> Unanswered => _reading.Keys;

    /// <param name="isNew">Ids reach the chunks only while no repetition waits, so only a new command can be there.
    /// </param>
    /// <returns>False if the command needs a turn.</returns>
    public bool TryAnswer(EntityCommand command, bool isNew)
    {
        if (Find(command, isNew) is not { } known)
        {
            return false;
        }

        MessageHeader header = command.Entry.Header!;
        bool isRepetition = command.Matches(known.Fingerprint);
        if (!isRepetition && header.Callers is null)
        {
            command.IsIdTaken = true;
            return false;
        }

        context.Telemetry.CountCommand(context.Kind, isRepetition ? "duplicate" : "refused");
        if (!isRepetition)
        {
            Answer(command, StoredReply.IdTaken);
        }
        else if (header.Callers is not null && known.Reply is { } location)
        {
            _reading.Add(command, location);
            context.Then(context.RetryAsync(() => ReadReplyAsync(location)), reply => OnRead(command, reply));
        }
        else
        {
            Answer(command, StoredReply.Expired(header));
        }

        return true;
    }

    /// <summary>Whether the partition still has the reply for the id of a command.</summary>
    public bool HasReplyFor(EntityCommand command) => Find(command, isNew: false)?.Reply is not null;

    /// <summary>Whether a reply that expires by this time is being read.</summary>
    public bool Needs(DateTimeOffset time) => _reading.Values.Any(known => known.Until <= time.ToUnixTimeSeconds());

    /// <returns>Whether all answers have fitted.</returns>
    public bool AddTo(PartitionBatch batch)
    {
        _committing = _answers.TakeWhile(batch.TryAdd).Count();
        return _committing == _answers.Count;
    }

    public void OnCommitted()
    {
        for (; _committing > 0; _committing--)
        {
            _answers.Dequeue();
        }
    }

    private KnownId? Find(EntityCommand command, bool isNew)
    {
        if (command.Entry.Header is not { } header)
        {
            return null;
        }

        // A sender whose clock is ahead must not make an id look expired.
        DateTimeOffset now = context.Now;
        DateTimeOffset sentAt = header.StoredAt < now ? header.StoredAt : now;
        if (command.StampHash is { } stamp && ids.FindRecent(stamp, sentAt) is { } sameAttempt)
        {
            return sameAttempt;
        }

        if (command.IdHash is not { } id)
        {
            return null;
        }

        return ids.FindRecent(id, sentAt) ?? (isNew ? ids.FindInChunks(id, sentAt) : null);
    }

    private async Task<ByteString?> ReadReplyAsync(ReplyLocation known)
    {
        KeyValue? page = await context.Setting.Reads.GetAsync(ids.Keys.Page(known.Until, known.Page))
            .ConfigureAwait(false);
        List<HandledId> found = IdPage.Parse(page?.Value ?? ByteString.Empty) ?? [];
        if (found.FindLast(id => id.Hash == known.Hash).Reply is { } inline)
        {
            return inline;
        }

        string key = ids.Keys.LongReply(known.Until, known.Hash);
        return (await context.Setting.Reads.GetAsync(key).ConfigureAwait(false))?.Value;
    }

    private void OnRead(EntityCommand command, ByteString? reply)
    {
        _reading.Remove(command);
        if (reply is null && command.Caller is { } caller)
        {
            // A later owner may have deleted it. Only a commit can show that this one still has the partition.
            caller.Group.OnDeclined(Decline.Interrupted);
            return;
        }

        // The reply is empty if the command was enqueued at first. That of a call with an id never is.
        bool hasNoReply = reply is null || (reply.IsEmpty && command.IdHash is not null);
        Answer(command, hasNoReply ? StoredReply.Expired(command.Entry.Header!) : reply!);
    }

    private void Answer(EntityCommand command, ByteString reply)
    {
        if (command.Caller is { } caller)
        {
            caller.Reply(reply);
            context.Setting.Entities.Remote?.SendReplies();
        }
        else
        {
            _answers.Enqueue(planner.AnswerRepetition(command.Entry, reply));
        }
    }
}
