using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Jobs.Ownership;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Envelope = ActorOrchestrator.Jobs.Envelope;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Runs the actor of a test job with the <see cref="JobRunner"/> of production. It takes the place of etcd and
/// of the other processes: it holds the claim until the test stops or loses the job.</summary>
internal sealed class TestJobLoop : Loop
{
    private readonly ICarrier _carrier;
    private readonly TestJobSpec _spec;
    private readonly JobHost _host;
    private readonly JobRunner _runner;
    private Exception? _lastCause;
    private bool _isEnding;

    public TestJobLoop(ICarrier carrier, TestJobSpec spec)
    {
        (_carrier, _spec) = (carrier, spec);
        _host = new JobHost(carrier, spec.Setting);
        _runner = new JobRunner(_host, spec.Kind, JobKeys.PathOf(spec.Kind.Name, spec.Job.Id), Advance);
    }

    public override void Begin()
    {
        _spec.Job.Inbox.OnChanged = () => _host.Later(Deliver);
        Advance();
    }

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case JobHost.Continuation continuation:
                continuation.Action();
                return true;
            case ChildEnded { Child: ActorGuest { Queue.HasBegun: false }, Cause: { } cause } ended:
                _spec.Job.Inbox.FailAll(cause);

                // As Akka logs it, so that an EventFilter for a failing constructor works.
                _host.OnChildEnded(ended with { Cause = new ActorInitializationException(cause.Message, cause) });
                return true;
            case ChildEnded ended:
                _lastCause = ended.Cause;
                _host.OnChildEnded(ended);
                return true;
            case Send { Message: var sent } when _isEnding || _runner is { IsIdle: false, Instance.IsFinished: true }:
                _runner.Discard([sent], "the job has ended");
                return true;
            case Send send:
                _runner.Accept(send.Message);
                return true;
            case Change when _runner.IsRunning:
                _runner.Change(_spec.Job.Value);
                return true;
            case Stop stop:
                _isEnding = true;
                _runner.Stop(_spec.Kind.Options.StopTimeout, stop.Payload);
                Advance();
                return true;
            default:
                return message is Change;
        }
    }

    public override void End()
    {
        _spec.Gate.Close();
        _spec.Job.Lose();
        _runner.Discard(_runner.Mailbox.TakeAll(), "the job has ended");
        if (!_runner.IsIdle)
        {
            _runner.Abandon();
        }

        _spec.OnEnded();
    }

    private void Advance()
    {
        _spec.Job.Restarts = _runner.Failures.Report.Restarts;
        if (!_runner.IsIdle)
        {
            return;
        }

        _spec.Job.Inbox.SettleWithdrawn(_lastCause);
        _isEnding |= !_spec.Gate.IsOpen || _runner.HasFinished || _runner.Failures.FinalFailure is not null;
        if (_isEnding)
        {
            _carrier.Stop(_carrier.Self);
        }
        else if (!_runner.Failures.IsBackingOff)
        {
            _runner.Start(_spec.Gate, _spec.Job.Token, _spec.Job.Value, _spec.Job.LastCheckpoint);
            Deliver();
        }
    }

    private void Deliver()
    {
        _runner.AskIfDelivered();
        if (_runner.Deliveries.CanOffer && _spec.Job.Inbox.TryOpen() is { } delivery)
        {
            var envelope = new Envelope(_runner.Address, delivery.Message.GetType().Name, [], Ask: 0);
            _runner.Deliveries.Offer(delivery, envelope);
        }
    }

    public sealed record Send(JobMessage Message) : IInnerMessage;

    public sealed record Change : IInnerMessage;

    /// <param name="Payload">Null for the job's own stop message.</param>
    public sealed record Stop(object? Payload) : IInnerMessage;
}

/// <summary>What a <see cref="TestJobLoop"/> runs.</summary>
/// <param name="Setting">It has no etcd.</param>
/// <param name="Kind">The actor and the options.</param>
/// <param name="Job">Has the value and the saves.</param>
/// <param name="Gate">Closed when the job is lost.</param>
/// <param name="OnEnded">Called once, when the job has ended.</param>
internal sealed record TestJobSpec(
    OrchestratorSetting Setting, JobKind Kind, RecordedJob Job, FenceGate Gate, Action OnEnded) : LoopSpec
{
    public override Loop Make(ICarrier carrier) => new TestJobLoop(carrier, this);
}
