using System.Collections.Concurrent;
using Akka.Actor;

namespace ActorOrchestrator.Testing.Tests.Hosting;

/// <summary>What actors have done, in its order.</summary>
internal sealed class Journal : ConcurrentQueue<string>;

/// <summary>Counts in memory, and saves when it is told to, or asked to stop.</summary>
internal sealed class Counter : ReceiveActor
{
    private readonly IJob<string, long> _job;
    private readonly Journal _journal;

    public Counter(IJob<string, long> job, Journal journal)
    {
        (_job, _journal) = (job, journal);
        long count = job.Checkpoint;
        journal.Enqueue($"starts on {job.MemberId}");
        Receive<string>(order => order is "count", _ => Sender.Tell(++count));
        Receive<string>(order => order is "throw", _ => throw new InvalidOperationException("boom"));
        Receive<string>(order => order is "save", _ => RunTask(async () =>
        {
            await job.SaveAsync(count);
            Sender.Tell(count);
        }));
        Receive<JobChanged>(_ => journal.Enqueue($"is now {job.Value}"));
        Receive<StopJob>(_ => RunTask(async () =>
        {
            await job.SaveAsync(count);
            Context.Stop(Self);
        }));
    }

    protected override void PostStop() => _journal.Enqueue($"ends on {_job.MemberId}");
}

/// <summary>Says where it runs, and does not handle <see cref="StopJob"/>.</summary>
internal sealed class Echo : ReceiveActor
{
    public Echo(IJob job) => Receive<string>(_ => Sender.Tell(job.MemberId));
}
