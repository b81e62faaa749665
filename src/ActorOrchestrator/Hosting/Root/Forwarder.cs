using System.Buffers;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Messaging.Forwarding;
using ActorOrchestrator.Reactors;
using ActorOrchestrator.Reactors.Commands;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Hosting.Root;

/// <summary>Forwards writes and inputs to the leader, whoever it is, and tells their senders the outcomes.</summary>
/// <remarks>A leader's tree watches only the prefix of its reactor, so each reactor has an <see cref="OrderClient"/>.
/// </remarks>
internal sealed class Forwarder(ICarrier carrier, OrchestratorSetting setting, RootState state) : IDisposable
{
    private readonly Dictionary<string, OrderClient> _clients = new(StringComparer.Ordinal);
    private bool _isFlushDue;

    // No write has the empty key.
    private static EtcdKey Inputs => default;

    // A process that stops does not wait for a dead leader to be replaced.
    private TimeSpan Timeout => state.IsLeaving ? setting.Options.Advanced.AskTimeout / 2 : setting.ForwardTimeout;

    /// <summary>Whether an earlier write of the same key is under way.</summary>
    public bool HasEarlier(PatchGroup write, ReactorRegistration reactor) => Has(write.Steps[0].Key, reactor);

    public bool HasInputs(ReactorRegistration reactor) => Has(Inputs, reactor);

    /// <summary>Forwards a group whose only step writes one key.</summary>
    public void Send(PatchGroup write, ReactorRegistration reactor, IPeer asker)
    {
        PatchStep step = write.Steps[0];
        var command = new Forwarded(
            Timeout, setting.Now,
            outcome => carrier.Send(asker, new Submitted([new SettledGroup(write.Name, outcome)])))
        {
            Update = write.IsBlind ? null : write,
            Order = write.IsBlind
                ? new KeyOrder(step.Key.Bytes.ToByteArray(), write.BlindValue?.ToArray() ?? [], step.Template)
                {
                    IsDelete = write.BlindValue is null,
                }
                : null,
        };
        ClientOf(reactor).Outbox.Add(step.Key, command);
        FlushSoon();
    }

    public void Send(object input, InputCodec codec, ReactorRegistration reactor, IPeer asker)
    {
        var bytes = new ArrayBufferWriter<byte>();
        if (Encode(input, codec, bytes) is { } refusal)
        {
            carrier.Send(asker, refusal);
            return;
        }

        OrderClient client = ClientOf(reactor);
        var command = new Forwarded(Timeout, setting.Now, outcome => carrier.Send(asker, ReplyOf(outcome)))
        {
            Order = KeyOrder.OfInput(codec.Name, bytes.WrittenSpan.ToArray(), client.Folder),
        };
        client.Outbox.Add(Inputs, command);
        FlushSoon();
    }

    /// <returns>False if the message is for others, or also for them.</returns>
    public bool Handle(object message)
    {
        switch (message)
        {
            case OrderClient.Completed completed:
                completed.Client.Handle(completed);
                FlushSoon();
                return true;
            case FlushDue:
                _isFlushDue = false;
                ForEachClient(client => client.Flush());
                return true;
            case Drain:
                ForEachClient(client => client.CloseWhenIdle());
                return false;
            default:
                return false;
        }
    }

    public void Dispose() => ForEachClient(client => client.Dispose());

    private static Refused? Encode(object input, InputCodec codec, ArrayBufferWriter<byte> to)
    {
        try
        {
            codec.Write(input, to);
            return to.WrittenCount > Limits.InputBytes
                ? Refusals.BadInput(codec.Name, $"has {to.WrittenCount} bytes. Allowed: up to {Limits.InputBytes}.")
                : null;
        }
        catch (Exception fault)
        {
            return Refusals.BadInput(codec.Name, $"cannot be encoded: {fault.Message}");
        }
    }

    private static IInputReply ReplyOf(GroupOutcome outcome) => WriteGroup.ResultOf(outcome) switch
    {
        WriteResult.Refused refused => new Refused(refused.Code, refused.Message),
        WriteResult.Unknown unknown => new InputOutcomeUnknown(unknown.Code, unknown.Message),
        _ => new InputAccepted(),
    };

    private bool Has(EtcdKey key, ReactorRegistration reactor) =>
        _clients.TryGetValue(reactor.Name, out OrderClient? client) && client.Outbox.Has(key);

    private OrderClient ClientOf(ReactorRegistration reactor)
    {
        if (!_clients.TryGetValue(reactor.Name, out OrderClient? client))
        {
            _clients[reactor.Name] = client = new OrderClient(setting, reactor, carrier.Self, !state.IsLeaving);
        }

        return client;
    }

    private void ForEachClient(Action<OrderClient> act)
    {
        foreach (OrderClient client in _clients.Values)
        {
            act(client);
        }
    }

    // The message queues behind the commands that have arrived: they share a letter, and none waits for a timer.
    private void FlushSoon()
    {
        if (!_isFlushDue)
        {
            _isFlushDue = true;
            carrier.Send(carrier.Self, new FlushDue());
        }
    }

    private sealed record FlushDue : IInnerMessage;
}
