using Akka.Actor;

namespace ActorOrchestrator.Tests.Jobs.Faults;

internal sealed record Numbered(string Sender, long Number);

/// <summary>Does numbered steps and takes messages, and tells the witness. As it is, it is the singleton.
/// </summary>
internal class WitnessedActor : ReceiveActor
{
    private static readonly TimeSpan StepTime = TimeSpan.FromMilliseconds(150);

    // Work does not end at the moment it is cancelled. The lease's margin is there to cover that.
    private static readonly TimeSpan CancelTime = TimeSpan.FromMilliseconds(250);

    private readonly IJob _job;
    private readonly Witness _witness;
    private readonly long _instance;
    private bool _isStopping;

    public WitnessedActor(IJob job, Witness witness)
        : this(job, witness, 0)
    {
    }

    protected WitnessedActor(IJob job, Witness witness, long from)
    {
        (_job, _witness, _instance, Step) = (job, witness, witness.NextInstance(), from);
        Write(Act.Started);
        Receive<Numbered>(message =>
        {
            witness.Write(Act.Received, job, _instance, message.Number, message.Sender);
            Sender.Tell(message);
        });
        Receive<Next>(next => RunTask(async () =>
        {
            if (job.IsHeld && !_isStopping)
            {
                await StepAsync();
                await AfterStepAsync();
                Self.Tell(next);
            }
        }));
        Receive<StopJob>(_ => RunTask(async () =>
        {
            _isStopping = true;
            await BeforeStopAsync();
            Context.Stop(Self);
        }));
        Self.Tell(new Next());
    }

    protected long Step { get; private set; }

    protected virtual Task AfterStepAsync() => Task.CompletedTask;

    protected virtual Task BeforeStopAsync() => Task.CompletedTask;

    protected void Write(Act act) => _witness.Write(act, _job, _instance, Step);

    protected override void PostStop() => Write(Act.Ended);

    // Like a request that is on its way, a step that has begun arrives even if the job is lost, and its actor is gone.
    // So a process that is frozen in a step writes with an old token when it wakes.
    private async Task StepAsync()
    {
        await Task.Delay(StepTime, _job.Time, _job.Lost).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!_job.IsHeld)
        {
            await Task.Delay(CancelTime, _job.Time).ConfigureAwait(false);
        }

        Step++;
        Write(Act.Wrote);
    }

    private sealed record Next;
}

/// <summary>A job. It saves only some steps, so that an orderly stop has something left to save.</summary>
internal sealed class WitnessedJob(IJob<string, long> job, Witness witness)
    : WitnessedActor(job, witness, job.Checkpoint)
{
    private const int StepsPerSave = 3;

    protected override Task AfterStepAsync() => Step % StepsPerSave == 0 ? SaveAsync() : Task.CompletedTask;

    protected override async Task BeforeStopAsync()
    {
        await SaveAsync();
        Write(Act.StoppedInOrder);
    }

    private async Task SaveAsync()
    {
        await job.SaveAsync(Step);
        Write(Act.Saved);
    }
}
