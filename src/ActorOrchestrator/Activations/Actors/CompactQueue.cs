using Akka.Actor;
using Akka.Dispatch.MessageQueues;
using AkkaEnvelope = Akka.Actor.Envelope;

namespace ActorOrchestrator.Activations.Actors;

/// <summary>An unbounded first-in, first-out message queue that is small while it is empty. Thread-safe.</summary>
/// <remarks>Akka's default queue takes a kilobyte from the start, and keeps the size of its largest burst. A process
/// may have thousands of jobs, and most of them are idle.</remarks>
internal sealed class CompactQueue : IMessageQueue
{
    private const int MaxIdleCapacity = 32;

    private readonly Queue<AkkaEnvelope> _messages = new();

    public bool HasMessages => Count > 0;

    public int Count
    {
        get
        {
            lock (_messages)
            {
                return _messages.Count;
            }
        }
    }

    public void Enqueue(IActorRef receiver, AkkaEnvelope envelope)
    {
        lock (_messages)
        {
            _messages.Enqueue(envelope);
        }
    }

    public bool TryDequeue(out AkkaEnvelope envelope)
    {
        lock (_messages)
        {
            bool isFound = _messages.TryDequeue(out envelope);
            if (_messages is { Count: 0, Capacity: > MaxIdleCapacity })
            {
                _messages.TrimExcess();
            }

            return isFound;
        }
    }

    public void CleanUp(IActorRef owner, IMessageQueue deadletters)
    {
        while (TryDequeue(out AkkaEnvelope envelope))
        {
            deadletters.Enqueue(owner, envelope);
        }
    }
}
