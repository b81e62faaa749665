using ActorOrchestrator.Runtime;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>Stands in for an actor with the faults of ordinary code: it fails to start on a broken member, throws at
/// some messages and in its own work, and has handlers that take longer than it has to stop.</summary>
internal sealed class FaultyLoop(SimulatedLoop carrier, IJob job, Random random, FaultyLoop.Record record) : Loop
{
    public override void Begin()
    {
        record.Inherited += record.Tokens.Add((job.Id, job.Token)) ? carrier.JobMailbox!.ToArray().Length : 0;
        if (record.Broken.Contains(job.MemberId))
        {
            throw new InjectedException();
        }

        carrier.Remind<OwnWork>(TimeSpan.FromSeconds(random.Next(1, 120)));
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case OwnWork:
                throw new InjectedException();
            case SimulatedLoop.Delivered { Payload: StopJob }:
                carrier.Stop(carrier.Self);
                break;
            case SimulatedLoop.Delivered { Payload: long number } delivered:
                record.Handled.Add(number);
                if (random.Next(10) == 0)
                {
                    throw new InjectedException();
                }

                record.Open.Add((job, number));
                carrier.Await(TimeSpan.FromMilliseconds(random.Next(random.Next(30) == 0 ? 14_000 : 600)), () =>
                {
                    record.Open.Remove((job, number));
                    delivered.Reply?.Invoke(number);
                });
                break;
        }

        return true;
    }

    /// <summary>What all instances have done.</summary>
    internal sealed class Record
    {
        /// <summary>The members on which no instance starts.</summary>
        public HashSet<string> Broken { get; } = new(StringComparer.Ordinal);

        public HashSet<(string Job, long Token)> Tokens { get; } = [];

        public int Inherited { get; set; }

        public List<long> Handled { get; } = [];

        /// <summary>The handlers that were entered and not left.</summary>
        public List<(IJob Job, long Number)> Open { get; } = [];
    }

    /// <summary>The fault that the test has chosen.</summary>
    public sealed class InjectedException() : Exception("injected");

    private sealed record OwnWork : IInnerMessage;
}
