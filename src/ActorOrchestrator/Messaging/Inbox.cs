using ActorOrchestrator.Activations;
using ActorOrchestrator.Commits;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Keys;
using Google.Protobuf;
using static ActorOrchestrator.Reactors.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Messaging;

/// <summary>Takes the letters of this session's mailbox, and gives their messages to the actors.</summary>
/// <remarks>A letter is answered first, with a verdict for each message, and only if its sender has not withdrawn it.
/// Its messages are delivered when that answer is committed. So a sender that could withdraw a letter knows that
/// nothing of it was delivered, and may send it to the job's next owner.</remarks>
internal sealed class Inbox(JobHost host)
{
    // Replies that are waited for; beyond that the oldest is forgotten. Many senders never get one.
    private const int MaxAsks = 100_000;

    // Half of a batch is left for claims and saves.
    private const int LettersPerBatch = 50;

    private readonly Dictionary<EtcdKey, KeyState> _letters = [];
    private readonly Dictionary<long, Replied> _asks = [];
    private Action? _close;
    private long _lastAsk;

    /// <summary>Sends a reply to the session with a lease.</summary>
    public Action<long, Envelope> Reply { get; set; } = null!;

    public void OnSession()
    {
        _close?.Invoke();
        _letters.Clear();
        _close = host.Session is null ? null : host.Follow("mailbox", host.Keys.Mailbox(host.Lease), OnLetters);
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
        if (envelope.To is "")
        {
            return (Envelopes.Taken, OnReply);
        }

        if (host.Running.GetValueOrDefault(envelope.To) is not { TakesMessages: true } runner)
        {
            return (Envelopes.NotHere, null);
        }

        if (!runner.Kind.IsActor)
        {
            return (Envelopes.NoActor, null);
        }

        if (!runner.Mailbox.HasRoom)
        {
            return (Envelopes.Full, null);
        }

        JobMessage message = Decode(envelope, from);
        if (message.Payload is JobException unreadable)
        {
            host.Telemetry.Troubled(unreadable.Code, $"a message for {envelope.To} is refused. {unreadable.Message}");
            return (Envelopes.Unreadable, null);
        }

        return (Envelopes.Taken, runner.Reserve(message));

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
        new(host.Setting.Envelopes.Unpack(envelope), envelope, from)
        {
            Reply = envelope.Ask == 0 ? null : ReplyTo(envelope.Ask, from),
        };

    public void Fill(TxnBatch batch)
    {
        foreach (KeyState state in _letters.Values.OrderBy(one => one.CreateRevision).Take(LettersPerBatch).ToList())
        {
            _letters.Remove(state.Key);
            (char Verdict, Action<bool>? Settle)[] judged = Envelopes.Read(state.Value) is { } letter
                ? JudgeAll(letter)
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
            batch.Add(answer, (response, _) =>
            {
                // Only this session answers: a second version is that of an earlier attempt of this batch.
                bool isTaken = response is { Succeeded: true }
                    || (response is not null && StoredJob.StateOf(response.Responses[0]) is { Version: 2 });
                Array.ForEach(judged, one => one.Settle?.Invoke(isTaken));
            });
        }
    }

    // The actor empties its mailbox meanwhile, and a later message must not overtake one that was refused.
    private (char Verdict, Action<bool>? Settle)[] JudgeAll(JobLetter letter)
    {
        HashSet<string> full = new(StringComparer.Ordinal);
        var judged = new (char Verdict, Action<bool>? Settle)[letter.Messages.Length];
        foreach ((int index, Envelope envelope) in letter.Messages.Index())
        {
            judged[index] = full.Contains(envelope.To) ? (Envelopes.Full, null) : Judge(envelope, letter.From);
            if (judged[index].Verdict is Envelopes.Full)
            {
                full.Add(envelope.To);
                judged[index].Verdict = letter.ReadsFull ? Envelopes.Full : Envelopes.NotHere;
            }
        }

        return judged;
    }

    // A sender in this process gets its reply also after the end of the session.
    private Action<object> ReplyTo(long ask, long from)
    {
        bool isLocal = from == host.Lease;
        return reply =>
        {
            Envelope packed = host.Setting.Envelopes.PackReply(ask, reply);
            host.Later(isLocal ? () => Resolve(packed) : () => Reply(from, packed));
        };
    }

    private void Resolve(Envelope reply)
    {
        if (_asks.Remove(reply.Ask, out Replied? onReply))
        {
            onReply(host.Setting.Envelopes.Unpack(reply));
        }
    }

    private void OnLetters(Mirrored mirrored)
    {
        foreach (KeyChange change in mirrored.Changes)
        {
            _letters.Remove(change.Key);
            if (change.After is { Version: 1 } letter)
            {
                _letters[change.Key] = letter;
            }
        }
    }
}
