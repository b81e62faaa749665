using ActorOrchestrator.Deciding.Jobs;
using ActorOrchestrator.Deciding.Txn;
using ActorOrchestrator.Etcd.Protocol;
using Google.Protobuf;
using static ActorOrchestrator.Running.Mirror.MirrorProtocol;

namespace ActorOrchestrator.Running.Jobs;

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
        Envelopes codecs = host.Setting.Envelopes;
        if (envelope.To is "")
        {
            return (Envelopes.Taken, OnReply);
        }

        if (host.Running.GetValueOrDefault(envelope.To) is not { TakesMessages: true } runner)
        {
            return (Envelopes.NotHere, null);
        }

        if (runner.Kind.Actor is null)
        {
            return (Envelopes.NoActor, null);
        }

        object message = codecs.Unpack(envelope);
        if (message is JobException unreadable)
        {
            host.Telemetry.Troubled(unreadable.Code, $"a message for {envelope.To} is refused. {unreadable.Message}");
            return (Envelopes.Unreadable, null);
        }

        Action<object?, Action<object>?> deliver = runner.Reserve();
        return (Envelopes.Taken, isSent => deliver(isSent ? message : null, envelope.Ask == 0 ? null : SendReply));

        void OnReply(bool isSent)
        {
            if (isSent && _asks.Remove(envelope.Ask, out Replied? onReply))
            {
                onReply(codecs.Unpack(envelope));
            }
        }

        void SendReply(object reply)
        {
            Envelope packed = codecs.PackReply(envelope.Ask, reply);
            host.Later(() => Reply(from, packed));
        }
    }

    public void Fill(TxnBatch batch)
    {
        foreach (KeyState state in _letters.Values.OrderBy(one => one.CreateRevision).Take(LettersPerBatch).ToList())
        {
            _letters.Remove(state.Key);
            (char Verdict, Action<bool>? Settle)[] judged = Envelopes.Read(state.Value) is { } letter
                ? [.. letter.Messages.Select(envelope => Judge(envelope, letter.From))]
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
