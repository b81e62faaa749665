using ActorOrchestrator.Runtime;
using Akka.Actor;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>Stands in for the actor of a job or of a singleton: it counts, saves now and then without waiting, and
/// answers each number that it is sent.</summary>
internal sealed class CounterLoop(ICarrier carrier, IJob job, JobLaws laws, Action<IJob, long> onNumber) : Loop
{
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(700);

    private readonly IJob<long, long>? _saving = job as IJob<long, long>;
    private long _step;
    private bool _isStopping;
    private bool _isHandedOver;

    public override void Begin()
    {
        _step = _saving?.Checkpoint ?? 0;
        laws.OnStart(job, _step);
        carrier.Remind<StepDue>(Pace);
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case StepDue when !_isStopping && job.IsHeld:
                laws.OnStep(job);
                _ = ++_step % 2 == 0 ? SaveAsync() : null;
                carrier.Remind<StepDue>(Pace);
                break;
            case SimulatedLoop.Delivered { Payload: StopJob }:
                _isStopping = true;
                _ = StopAsync();
                break;
            case SimulatedLoop.Delivered { Payload: long number } delivered:
                laws.Hold(!_isStopping, $"J6 {job.Id} gets {number} after it was asked to stop");
                onNumber(job, number);
                delivered.Reply?.Invoke(number);
                break;
        }

        return true;
    }

    public override void End() => laws.OnEnd(job, _isHandedOver ? _step : null);

    private async Task StopAsync()
    {
        _isHandedOver = await SaveAsync().ConfigureAwait(false);
        carrier.Stop(carrier.Self);
    }

    private async Task<bool> SaveAsync()
    {
        if (_saving is null)
        {
            return false;
        }

        long step = _step;
        try
        {
            await _saving.SaveAsync(step).ConfigureAwait(false);
            laws.OnSaved(job, step);
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    private sealed record StepDue : IInnerMessage;

    /// <summary>The type that is registered. It is never made.</summary>
    internal abstract class Actor : ReceiveActor;

    internal sealed record Spec(Func<ICarrier, Loop> New) : LoopSpec
    {
        public override Loop Make(ICarrier carrier) => New(carrier);
    }
}
