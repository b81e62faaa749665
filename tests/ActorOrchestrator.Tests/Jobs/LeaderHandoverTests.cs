using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: a leader actor's pause does not include the end of the leader's reactors.
/// Method: a reactor blocks in its tick while the leader resigns.
/// </summary>
public sealed class LeaderHandoverTests
{
    [Fact]
    public async Task A_leader_actor_runs_until_the_reactors_of_its_resigning_leader_have_ended()
    {
        using var blocker = new Blocker();
        await using JobService service = await StartAsync(blocker, resignDrain: TimeSpan.FromMinutes(10));

        Task<IResignReply> resigning = await BeginResignAsync(service, blocker);
        Sum reply = await service["a"].Services.GetRequiredService<IRequiredActor<Teller>>().ActorRef
            .Ask<Sum>(new Add(1), RealTime.Patience);
        string[] whileBlocked = [.. service.Journal];
        blocker.Release();

        Assert.Equal("a", reply.Member);
        Assert.Equal(["started"], whileBlocked);
        Assert.IsType<Resigned>(await resigning);
        Assert.Contains("asked to stop", service.Journal);
    }

    [Fact]
    public async Task A_reactor_that_hangs_does_not_use_up_the_time_of_a_leader_actor()
    {
        using var blocker = new Blocker();
        await using JobService service = await StartAsync(blocker, resignDrain: TimeSpan.FromSeconds(25));

        Task<IResignReply> resigning = await BeginResignAsync(service, blocker);
        await service.Journal.UntilAsync("asked to stop");
        await RealTime.DelayAsync(TimeSpan.FromMilliseconds(300));
        bool wasStillResigning = !resigning.IsCompleted;
        blocker.Release();

        Assert.True(wasStillResigning);
        Assert.IsType<Resigned>(await resigning);
    }

    private static Task<JobService> StartAsync(Blocker blocker, TimeSpan resignDrain) =>
        JobService.StartAsync(o =>
        {
            o.AddReactor("blocking", KeyPrefix.Of("/app/"), () => new BlockingReactor(blocker))
                .AddLeaderActor<Teller>("teller").AddMessage<Add>().AddMessage<Sum>();
            o.Advanced.ResignDrain = resignDrain;
        });

    private static async Task<Task<IResignReply>> BeginResignAsync(JobService service, Blocker blocker)
    {
        await service.Journal.UntilAsync("started");
        await RealTime.UntilAsync(() => blocker.IsBlocked);
        Task<IResignReply> resigning = service.Orchestrator().AskAsync(new Resign("test")).AsTask();
        await RealTime.UntilAsync(() => !service.Orchestrator().Leadership.IsLeader);
        return resigning;
    }

    private sealed class Blocker : IDisposable
    {
        private readonly TaskCompletionSource _released = new();
        private volatile bool _isBlocked;

        public bool IsBlocked => _isBlocked;

        public void Block()
        {
            _isBlocked = true;
            SpinWait.SpinUntil(() => _released.Task.IsCompleted, RealTime.Patience);
        }

        public void Release() => _released.TrySetResult();

        public void Dispose() => Release();
    }

    private sealed class BlockingReactor(Blocker blocker) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context)
        {
            blocker.Block();
            return TickResult.Commit([]);
        }
    }

    private sealed class Teller : ReceiveActor
    {
        public Teller(IJob job, Journal journal)
        {
            journal.Enqueue("started");
            Receive<Add>(_ => Sender.Tell(new Sum(job.Token, job.MemberId)));
            Receive<StopJob>(_ =>
            {
                journal.Enqueue(job.IsHeld ? "asked to stop" : "lost");
                Context.Stop(Self);
            });
        }
    }
}
