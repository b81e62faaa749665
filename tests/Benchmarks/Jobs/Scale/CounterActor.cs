using System.Collections.Concurrent;
using ActorOrchestrator;
using Akka.Actor;

namespace Benchmarks.Jobs.Scale;

/// <summary>Replies to messages, and saves a counter for each command.</summary>
internal sealed class CounterActor : ReceiveActor
{
    private readonly string _id;

    public CounterActor(IJob<int, long> job, ConcurrentDictionary<string, IActorRef> started, SemaphoreSlim applied)
    {
        _id = job.Id;
        started[job.Id] = Self;
        long count = job.Checkpoint;
        Receive<Ping>(ping => Sender.Tell(ping));
        ReceiveAsync<Save>(async save =>
        {
            await job.SaveAsync(++count);
            Sender.Tell(save);
        });
        ReceiveAsync<Delivery<Ping>>(async delivery =>
        {
            await job.SaveAsync(++count, acknowledge: delivery);
            applied.Release();
        });
    }

    protected override void PreStart() => MemberProgram.Print(_id, isRunning: true);

    protected override void PostStop() => MemberProgram.Print(_id, isRunning: false);

    internal sealed record Save;
}
