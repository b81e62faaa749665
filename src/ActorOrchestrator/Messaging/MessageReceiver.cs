using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Context;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Messaging;

/// <summary>Takes the batches of this session's mailbox, and gives their messages to the actors.</summary>
/// <remarks>A batch is answered first, with a verdict for each message, and only if its sender has not withdrawn it.
/// Its messages are delivered when that answer is committed. So a sender that could withdraw a batch knows that
/// nothing of it was delivered, and may send it to the job's next owner.</remarks>
internal sealed class MessageReceiver(LoopContext loop, ActivationTable activations, IOwnerDirectory owners)
{
    // Replies that are waited for; beyond that the oldest is forgotten. Many senders never get one.
    private const int MaxAsks = 100_000;

    // Half of a request is left for claims and saves.
    private const int BatchesPerRequest = 50;

    private readonly Dictionary<EtcdKey, KeyState> _batches = [];
    private readonly Dictionary<long, Replied> _asks = [];
    private Action? _close;
    private long _lastAsk;

    /// <summary>Sends a reply to the session with a lease.</summary>
    public Action<long, Envelope> Reply { get; set; } = null!;

    public void OnSession()
    {
        _close?.Invoke();
        _batches.Clear();
        long lease = owners.LocalLease;
        _close = lease == 0 ? null : loop.Follow("mailbox", owners.MailboxOf(lease), OnBatches);
    }

    /// <returns>The number that the reply will have.</returns>
    public long Expect(Replied onReply)
    {
        _asks[++_lastAsk] = onReply;
        _asks.Remove(_lastAsk - MaxAsks);
        return _lastAsk;
    }

    public void Forget(long ask) => _asks.Remove(ask);

    /// <summary>Decides about a message, and holds its receiver until the result is called.</summary>
    /// <param name="envelope">The message.</param>
    /// <param name="from">The lease of its sender.</param>
    /// <returns>The verdict, and what delivers the message or gives it up.</returns>
    public (char Verdict, Action<bool>? Settle) Judge(Envelope envelope, long from)
    {
        if (envelope.To == JobAddress.None)
        {
            return (Verdict.Taken, OnReply);
        }

        if (activations.Running.GetValueOrDefault(envelope.To) is not { IsRunning: true } activation)
        {
            return (Verdict.NotHere, null);
        }

        if (!activation.Kind.IsActor)
        {
            return (Verdict.NoActor, null);
        }

        if (!activation.Mailbox.HasRoom)
        {
            return (Verdict.Full, null);
        }

        JobMessage message = Decode(envelope, from);
        if (message.Payload is JobException unreadable)
        {
            loop.Telemetry.Troubled(unreadable.Code, $"a message for {envelope.To} is refused. {unreadable.Message}");
            return (Verdict.Unreadable, null);
        }

        return (Verdict.Taken, activation.Reserve(message));

        void OnReply(bool isSent)
        {
            if (isSent)
            {
                Resolve(envelope);
            }
        }
    }

    /// <returns>A message whose payload is a <see cref="JobException"/> if it cannot be decoded.</returns>
    public JobMessage Decode(Envelope envelope, long from) =>
        new(loop.Setting.Envelopes.Unpack(envelope), envelope, from)
        {
            Reply = envelope.Ask == 0 ? null : ReplyTo(envelope.Ask, from),
        };

    public void Fill(TxnBatch request)
    {
        foreach (KeyState state in _batches.Values.OrderBy(one => one.CreateRevision).Take(BatchesPerRequest).ToList())
        {
            _batches.Remove(state.Key);
            (char Verdict, Action<bool>? Settle)[] judged = MessageBatch.Decode(state.Value) is { } batch
                ? JudgeAll(batch)
                : [];
            var answer = new TxnRequest
            {
                Compare = { TxnParts.IsAt(state.Key, state.ModRevision) },
                Success =
                {
                    TxnParts.Put(
                        state.Key, ByteString.CopyFromUtf8(string.Concat(judged.Select(one => one.Verdict))),
                        state.LeaseId),
                },
                Failure = { TxnParts.Read(state.Key) },
            };
            request.Add(answer, (response, _) =>
            {
                // Only this session answers: a second version is that of an earlier attempt of this request.
                bool isTaken = response is { Succeeded: true }
                    || (response is not null && TxnParts.StateOf(response.Responses[0]) is { Version: 2 });
                Array.ForEach(judged, one => one.Settle?.Invoke(isTaken));
            });
        }
    }

    // The actor empties its mailbox meanwhile, and a later message must not overtake one that was refused.
    private (char Verdict, Action<bool>? Settle)[] JudgeAll(MessageBatch batch)
    {
        HashSet<string> full = new(StringComparer.Ordinal);
        var judged = new (char Verdict, Action<bool>? Settle)[batch.Messages.Length];
        foreach ((int index, Envelope envelope) in batch.Messages.Index())
        {
            judged[index] = full.Contains(envelope.To) ? (Verdict.Full, null) : Judge(envelope, batch.From);
            if (judged[index].Verdict is Verdict.Full)
            {
                full.Add(envelope.To);
            }
        }

        return judged;
    }

    // A sender in this process gets its reply also after the end of the session.
    private Action<object> ReplyTo(long ask, long from)
    {
        bool isLocal = from == owners.LocalLease;
        return reply =>
        {
            Envelope packed = loop.Setting.Envelopes.PackReply(ask, reply);
            loop.Later(isLocal ? () => Resolve(packed) : () => Reply(from, packed));
        };
    }

    private void Resolve(Envelope reply)
    {
        if (_asks.Remove(reply.Ask, out Replied? onReply))
        {
            onReply(loop.Setting.Envelopes.Unpack(reply));
        }
    }

    private void OnBatches(Mirrored mirrored)
    {
        foreach (KeyChange change in mirrored.Changes)
        {
            _batches.Remove(change.Key);
            if (change.After is { Version: 1 } batch)
            {
                _batches[change.Key] = batch;
            }
        }
    }
}
