using ActorOrchestrator.Testing;
using Akka.Actor;

namespace ActorOrchestrator.Tests.Jobs.Contract;

/// <summary>The <see cref="JobContract"/> on a <see cref="TestJob"/>.</summary>
public sealed class TestJobContractTests : JobContract
{
    private readonly ActorSystem _system = ActorSystem.Create("test", "akka.loglevel = OFF");
    private TestJob<string, object> _job = null!;
    private IActorRef _actor = null!;

    public override Task InitializeAsync()
    {
        _job = TestJob.Of(Folder);
        ContractWorker.Configure(_job.Options);
        _actor = _job.Start<ContractWorker>(_system);
        return Task.CompletedTask;
    }

    public override async Task DisposeAsync()
    {
        await _system.Terminate();
        await base.DisposeAsync();
    }

    protected override Task<string> AskAsync(string what, int number = 0) =>
        _actor.Ask<string>(new Work(what, number), RealTime.Patience);

    protected override Task SendAsync(string what, int number = 0)
    {
        _actor.Tell(new Work(what, number), ActorRefs.NoSender);
        return Task.CompletedTask;
    }

    protected override Task LoseAsync()
    {
        _job.Lose();
        return RealTime.Expect(_actor.WatchAsync(), "the job ends");
    }

    protected override async Task<bool> StopAsync()
    {
        _job.AskToStop();
        await RealTime.Expect(_actor.WatchAsync(), "the job ends");
        return false;
    }
}
