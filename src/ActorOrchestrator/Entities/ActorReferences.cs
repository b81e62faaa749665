using System.Collections.Concurrent;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Messaging;
using Akka;
using Akka.Actor;
using Google.Protobuf;

namespace ActorOrchestrator.Entities;

/// <summary>The actor references of one kind of entities. A message with a sender is a call, and any other is
/// enqueued. Thread-safe.</summary>
internal sealed class ActorReferences
{
    private readonly ConcurrentDictionary<JobAddress, Task> _lastCalls = [];
    private readonly EntityCallClient _calls;
    private readonly Type _state;
    private readonly JobRefs _refs;

    public ActorReferences(EntityCallClient calls, Type state)
    {
        _calls = calls;
        _state = state;
        var system = (ActorSystem?)calls.Setting.ActorSystem
            ?? throw new NotSupportedException("An IActorRef needs an actor system. Test it with TestHosts.");
        _refs = new JobRefs(
            system, calls.Setting, (to, message, onOutcome, onReply) => _ = SendAsync(to, message, onOutcome, onReply));
    }

    public IActorRef Of(string entity) => _refs.Of(JobAddress.Of(_calls.Kind.Name, entity));

    private async Task SendAsync(JobAddress to, object message, Action<JobException?> onOutcome, Replied? onReply)
    {
        // An actor expects replies in the order of its messages, but calls complete on any thread.
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Task previous = Task.CompletedTask;
        _ = _lastCalls.AddOrUpdate(to, done.Task, (_, last) =>
        {
            previous = last;
            return done.Task;
        });
        try
        {
            Task<object?> sending = StoreAsync(to.Id, message, isCall: onReply is not null);
            await previous.ConfigureAwait(false);
            object? reply = await sending.ConfigureAwait(false);
            onReply?.Invoke(reply ?? Done.Instance);
        }
        catch (Exception fault)
        {
            onOutcome(fault as JobException ?? new("AO-JOB-0322", fault.Message, isOutcomeUnknown: true, fault));
        }
        finally
        {
            _lastCalls.TryRemove(new(to, done.Task));
            done.SetResult();
        }
    }

    private async Task<object?> StoreAsync(string entity, object message, bool isCall)
    {
        // As a command without a handler, it would block the entity.
        if (message is IAutoReceivedMessage)
        {
            throw new JobException("AO-JOB-0320", $"{message.GetType().Name} cannot be sent to an entity.");
        }

        Activations.Envelope command = _calls.Pack(entity, message);
        if (!isCall)
        {
            await _calls.EnqueueAsync(command, id: null, CancellationToken.None).ConfigureAwait(false);
            return null;
        }

        // An actor does not wait for one reply before it sends on, so a repetition would arrive out of order.
        ByteString reply = await _calls.CallOnceAsync(command).ConfigureAwait(false);
        return _calls.ReaderFor(message, _state).Read<object?>(reply);
    }
}
