using System.Runtime;
using System.Runtime.CompilerServices;
using ActorOrchestrator.Hosting;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: a leader actor's pause includes neither the end of the leader's reactors nor JIT compilation.
/// Method: a reactor blocks in its tick while the leader resigns; the runtime counts the methods that it compiles.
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

    [Fact]
    public void The_code_of_a_handover_can_be_precompiled() =>
        Assert.All(HandoverWarmup.Types, type => Assert.Null(Record.Exception(() => Precompiler.Compile(type))));

    [Fact]
    public void A_precompiled_method_needs_no_compilation_when_it_runs()
    {
        Precompiler.Compile(typeof(Cold));
        long before = JitInfo.GetCompiledMethodCount(currentThread: true);

        int doubled = Cold.Double(21);
        long after = JitInfo.GetCompiledMethodCount(currentThread: true);

        Assert.Equal((42, before), (doubled, after));
    }

    [Fact]
    public void A_precompiled_interface_method_needs_no_compilation_when_it_runs()
    {
        Precompiler.Compile(typeof(ColdVirtual));
        ICloneable cold = Opaque(new ColdVirtual());
        long before = JitInfo.GetCompiledMethodCount(currentThread: true);

        object text = cold.Clone();
        long after = JitInfo.GetCompiledMethodCount(currentThread: true);

        Assert.Equal(("cold", before), ((string)text, after));

        [MethodImpl(MethodImplOptions.NoInlining)]
        static ICloneable Opaque(ICloneable value) => value;
    }

    [Fact]
    public async Task A_precompiled_asynchronous_method_needs_less_compilation_until_its_first_await()
    {
        var gate = new TaskCompletionSource<int>();
        Precompiler.Compile(typeof(ColdAsync));
        long before = JitInfo.GetCompiledMethodCount(currentThread: true);

        Task<int> precompiled = ColdAsync.DoubleAsync(gate.Task);
        long between = JitInfo.GetCompiledMethodCount(currentThread: true);
        Task<int> plain = PlainAsync.DoubleAsync(gate.Task);
        long after = JitInfo.GetCompiledMethodCount(currentThread: true);
        gate.SetResult(21);

        // Two of the saved methods are the application's own; the others are the runtime's generic code.
        Assert.True(between - before + 2 < after - between, $"{between - before} against {after - between} methods");
        Assert.Equal(await plain, await precompiled);
    }

    private static Task<JobService> StartAsync(Blocker blocker, TimeSpan resignDrain) =>
        JobService.StartAsync(o =>
        {
            o.AddReactor("blocking", KeyPrefix.Of("/app/"), () => new BlockingReactor(blocker))
                .AddLeaderActor<Teller>("teller").AddMessage<Add>().AddMessage<Sum>();
            o.ResignDrain = resignDrain;
        });

    private static async Task<Task<IResignReply>> BeginResignAsync(JobService service, Blocker blocker)
    {
        await service.Journal.UntilAsync("started");
        await RealTime.UntilAsync(() => blocker.IsBlocked);
        Task<IResignReply> resigning = service.Orchestrator().AskAsync(new Resign("test")).AsTask();
        await RealTime.UntilAsync(() => !service.Orchestrator().Leadership.IsLeader);
        return resigning;
    }

    private static class Cold
    {
        [MethodImpl(MethodImplOptions.NoInlining)]
        public static int Double(int number) => number * 2;
    }

    private sealed class ColdVirtual : ICloneable
    {
        [MethodImpl(MethodImplOptions.NoInlining)]
        object ICloneable.Clone() => "cold";
    }

    private static class ColdAsync
    {
        [MethodImpl(MethodImplOptions.NoInlining)]
        public static async Task<int> DoubleAsync(Task<int> number) => await number * 2;
    }

    private static class PlainAsync
    {
        [MethodImpl(MethodImplOptions.NoInlining)]
        public static async Task<int> DoubleAsync(Task<int> number) => await number * 2;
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
