using ActorOrchestrator.DataMigration.Keys;
using Akka.Actor;
using static ActorOrchestrator.DataMigration.Workers.WorkerProtocol;

namespace ActorOrchestrator.DataMigration.Workers;

/// <summary>Carries the runner of one subtask: one call at a time, so that pause, stop and answers act between two of
/// them.</summary>
/// <remarks>
/// <para><b>States.</b> At work until <see cref="Finish"/>; then it ends after the call that is under way.</para>
/// <para><b>Pure part.</b> Which call comes next is <see cref="SubtaskDrive"/>'s to say.</para>
/// <para><b>Failure.</b> Calls do not throw. What is not durable when it ends is done again by the next runner.</para>
/// </remarks>
internal sealed class SubtaskActor : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(2);

    private readonly SubtaskId _id;
    private readonly ISubtaskRunner _runner;
    private readonly RunnerClient _client;
    private readonly SubtaskDrive _drive;
    private readonly CancellationTokenSource _stop = new();
    private SubtaskStatus? _told;
    private Task? _calling;
    private Finish? _finish;

    public SubtaskActor(SubtaskId id, SubtaskOrder order, ISubtaskRunner runner, TimeProvider time)
    {
        (_id, _runner, _client) = (id, runner, new RunnerClient(runner));
        _drive = new SubtaskDrive(runner, order, time);
        runner.Hear(order);
        Receive<GoOn>(next =>
        {
            _drive.Take(next.Order);
            Work();
        });
        Receive<Finish>(OnFinish);
        Receive<Rested>(_ => Work());
        Receive<Watched>(_ =>
        {
            Tell();
            WatchCall();
        });
        Receive<Ended>(OnEnded);
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(SubtaskId id, SubtaskOrder order, ISubtaskRunner runner, TimeProvider time) =>
        Akka.Actor.Props.Create(() => new SubtaskActor(id, order, runner, time)).WithDeploy(Deploy.Local);

    protected override void PreStart() => Work();

    protected override void PostStop()
    {
        _stop.Cancel();
        _ = CloseAsync(_calling ?? Task.CompletedTask);
    }

    private void OnFinish(Finish finish)
    {
        _finish = finish;
        if (!finish.IsOrderly)
        {
            _stop.Cancel();
        }

        Work();
    }

    private void OnEnded(Ended ended)
    {
        _calling = null;
        _drive.Ended(ended.Call, ended.Outcome);
        if (_finish is not null && ended.Call is RunnerCall.Flush)
        {
            Context.Stop(Self);
            return;
        }

        Work();
    }

    private void Work()
    {
        Tell();
        if (_calling is not null)
        {
            return;
        }

        if (_finish is { IsOrderly: false })
        {
            Context.Stop(Self);
            return;
        }

        RunnerCall? call = _finish is null ? _drive.Next() : new RunnerCall.Flush();
        if (call is not null)
        {
            // A step computes and waits for the disk: meanwhile the actor must hear that it is to end.
            Task<StepOutcome> calling = Task.Run(() => _client.MakeAsync(call, _stop.Token));
            _calling = calling;
            _ = calling.PipeTo(Self, success: outcome => new Ended(call, outcome));
            WatchCall();
        }
        else if (_drive.Rest is { } rest)
        {
            Timers.StartSingleTimer(nameof(Rested), new Rested(), rest);
        }
    }

    // The status changes by itself when a call is overdue.
    private void WatchCall()
    {
        if (_calling is not null && !Timers.IsTimerActive(nameof(Watched)))
        {
            Timers.StartSingleTimer(nameof(Watched), new Watched(), WatchInterval);
        }
    }

    private void Tell()
    {
        SubtaskStatus status = _drive.Status;
        if (status != _told)
        {
            _told = status;
            Context.Parent.Tell(new Progressed(_id, status));
        }
    }

    private async Task CloseAsync(Task calling)
    {
        await calling.ConfigureAwait(false);
        await _runner.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    private sealed record Rested : ILocalMessage;

    private sealed record Watched : ILocalMessage;

    private sealed record Ended(RunnerCall Call, StepOutcome Outcome) : ILocalMessage;
}
