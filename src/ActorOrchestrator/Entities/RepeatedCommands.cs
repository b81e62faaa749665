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
    private readonly Dictionary<EntityCommand, KnownId> _reading = [];
    private int _committing;

    /// <param name="isNew">Ids reach the chunks only while no repetition waits, so only a new command can be there.
    /// </param>
    /// <returns>False if the command must run.</returns>
    public bool TryAnswer(EntityCommand command, bool isNew)
    {
        if (Find(command, isNew) is not { } known)
        {
            return false;
        }

        context.Telemetry.CountCommand(context.Kind, "duplicate");
        if (command.Entry.Header!.Callers is null || known == KnownId.WithoutReply)
        {
            Answer(command, StoredReply.Expired(command.Entry.Header));
            return true;
        }

        _reading.Add(command, known);
        context.Then(context.RetryAsync(() => ReadReplyAsync(known)), reply => OnRead(command, reply));
        return true;
    }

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

        return ids.FindRecent(id, sentAt) ?? (isNew && ids.HasInChunks(id, sentAt) ? KnownId.WithoutReply : null);
    }

    private async Task<ByteString?> ReadReplyAsync(KnownId known)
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

        Answer(command, reply ?? StoredReply.Expired(command.Entry.Header!));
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
