using ActorOrchestrator.Activations;
using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Campaign;
using ActorOrchestrator.Context;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Akka.Event;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>Owns the <see cref="Activation"/> of a test job until the test stops or loses the job. Thread-safe.
/// </summary>
/// <remarks>Until the test starts an actor, the job is a method whose code is the test's own.</remarks>
internal sealed class TestJobOwner : IActivationOwner
{
    private const string Ended = "the job has ended";

    private readonly RecordedJob _job;
    private readonly InlineCarrier _carrier;
    private readonly ActivationTable _table;
    private readonly TestInboxOwner _inbox;
    private Activation _activation;
    private MethodRun _method = new();
    private bool _isEnding;

    public TestJobOwner(RecordedJob job, JobOptions options)
    {
        _job = job;
        Gate = new FenceGate(below: null, () => job.IsHeld);
        _carrier = new InlineCarrier(job.Time, Advance);
        _table = new ActivationTable(new LoopContext(_carrier, TestJobSetting.Of(job, () => _carrier.ActorSystem)));
        var kind = new JobKind("test", options, static instance => instance) { Method = _ => _method.Exit.Task };
        _activation = new Activation(_table, kind, JobAddress.Of(kind.Name, job.Id), this);
        _inbox = new TestInboxOwner(_table.Loop, _activation, job);
        _carrier.Run(_activation.Start);
    }

    public FenceGate Gate { get; }

    public long Token => _job.Token;

    public JobAddress Address => _activation.Address;

    public long Restarts => _carrier.Run(() => IsActor ? _activation.Failures.Summary.Restarts : 0);

    private bool IsActor => _activation.Kind.IsActor;

    public T WithInbox<T>(Func<TestInboxOwner, T> use) => _carrier.Run(() => use(_inbox));

    public void Register(OrchestratorOptions options) => _carrier.Run(() => _inbox.Messages.Register(options));

    /// <summary>Saves are made on the loop, so that each is committed before the next could replace it.</summary>
    /// <param name="instance">Null for the current one.</param>
    public Task SaveAsync(IUntypedJob? instance, ByteString? checkpoint, JobChanges changes) =>
        _carrier.Run(() => (instance ?? _activation.Instance!).SaveAsync(checkpoint, changes));

    public async Task<IDelivery?> ReceiveAsync()
    {
        (Task<IDelivery?> receiving, MethodRun run) =
            _carrier.Run(() => (_activation.Instance!.ReceiveAsync(), _method));
        IDelivery? delivery = await receiving.ConfigureAwait(false);
        bool wasAborted = delivery is null && !_job.Stopping.IsCancellationRequested;
        if (wasAborted && await run.Ended.Task.ConfigureAwait(false) is JobException cause)
        {
            throw cause;
        }

        return delivery;
    }

    /// <summary>Fails the open delivery, and completes when the next instance can save.</summary>
    /// <param name="thrown">Null if the test's method has returned, and so takes no further delivery.</param>
    public async Task EndMethodAsync(Exception? thrown)
    {
        // Production would deliver it again after a return or a cancellation, and the test would wait forever.
        Exception fault = thrown is null or OperationCanceledException
            ? new InvalidOperationException("The method has returned without acknowledging it.", thrown)
            : thrown;
        MethodRun run = _carrier.Run(() => _method);
        run.Exit.TrySetException(fault);
        await run.Ended.Task.ConfigureAwait(false);
        if (thrown is null)
        {
            _carrier.Run(_inbox.Close);
        }
    }

    public IActorRef StartActor(ActorSystem system, JobKind kind) => _carrier.Run(() =>
    {
        if (_carrier.ActorSystem is not null)
        {
            throw new InvalidOperationException(
                "This job has had an actor. For the next owner, use new TestJob<…>(job.Value, job.Saves[^1]).");
        }

        IActorRef anchor = system.ActorOf(TestJobActor.Props(this));
        _carrier.Attach(system, anchor);
        if (Gate.IsOpen)
        {
            AbandonInstance();
            _activation = new Activation(_table, kind, Address, this);
            _inbox.DeliverTo(_activation);
            _inbox.Messages.Warn =
                text => system.EventStream.Publish(new Warning(nameof(TestJob), typeof(TestJob), text));
        }

        return new TestJobRef(anchor, this);
    });

    public void Send(JobMessage message) => _carrier.Run(() =>
    {
        if (_isEnding || _activation is { IsIdle: false, Instance.IsFinished: true })
        {
            _activation.Discard([message], Ended);
        }
        else
        {
            _activation.Accept(message);
        }
    });

    public void OnValueChanged() => _carrier.Post(() =>
    {
        if (_activation.IsRunning)
        {
            _activation.Change(_job.Value);
        }
    });

    /// <param name="message">Null for the job's own stop message.</param>
    public void Stop(object? message) => _carrier.Post(() =>
    {
        if (IsActor)
        {
            _isEnding = true;
            _activation.Stop(_activation.Kind.Options.StopTimeout, message);
        }
        else
        {
            // The test's own code may take as long as it needs.
            _activation.Instance!.AskToStop();
        }
    });

    public void Lose() => _carrier.Run(() =>
    {
        _isEnding = true;
        Gate.Close();
        _inbox.Close();
    });

    public void OnActorEnded(ChildEnded ended) => _carrier.Post(() =>
    {
        if (ended is { Child: ActorGuest { Queue.HasBegun: false }, Cause: { } cause })
        {
            _inbox.FailAll(cause);

            // As Akka logs it, so that an EventFilter for a failing constructor works.
            ended = ended with { Cause = new ActorInitializationException(cause.Message, cause) };
        }

        _table.Loop.OnChildEnded(ended with { Child = _carrier.Child! });
    });

    /// <summary>The job's reference was stopped, or its actor system has ended.</summary>
    public void Abandon() => _carrier.Post(End);

    public (ByteString Value, ByteString? Checkpoint) Load() => (_job.Value, _job.LastCheckpoint);

    public InboxChanges Encode(JobChanges changes) => _inbox.Encode(changes);

    public void OnActivationChanged()
    {
        // The carrier calls Advance after every message.
    }

    public void OnFailed(Exception fault, DateTimeOffset at) => _inbox.LastFault = fault;

    /// <returns>Whether there may be more to do.</returns>
    private bool Advance()
    {
        // The test learns of a failed delivery only when the failure is counted.
        if (_activation.State is not ActivationState.Disposing && _inbox.Advance())
        {
            return true;
        }

        if (!IsActor && _activation.State is ActivationState.Aborting)
        {
            _method.Exit.TrySetResult();
        }

        if (!_activation.IsIdle)
        {
            return false;
        }

        bool isDone = IsActor && (_activation.HasFinished || _activation.Failures.FinalFailure is not null);
        if (_isEnding || isDone || !Gate.IsOpen)
        {
            End();
        }
        else if (!IsActor)
        {
            RestartMethod();
        }
        else if (!_activation.Failures.IsBackingOff)
        {
            _activation.Start();
        }

        return !_activation.IsIdle;
    }

    private void RestartMethod()
    {
        _method.Ended.TrySetResult(_inbox.LastFault);
        _method = new MethodRun();
        _activation.Start();
        if (_job.Stopping.IsCancellationRequested)
        {
            _activation.Instance!.AskToStop();
        }
    }

    private void AbandonInstance()
    {
        _method.Ended.TrySetResult(null);
        if (!_activation.IsIdle)
        {
            _activation.Abandon();
        }
    }

    private void End()
    {
        _job.OnEnded();
        Lose();
        _activation.Discard(_activation.Mailbox.TakeAll(), Ended);
        AbandonInstance();
        _carrier.Close(stopsActor: _activation.State.RunsCode());
    }

    /// <summary>One instance of the job as a method.</summary>
    private sealed class MethodRun
    {
        /// <summary>The activation awaits this in place of the method.</summary>
        public TaskCompletionSource Exit { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Has the fault of the instance, when the activation has handled its end.</summary>
        public TaskCompletionSource<Exception?> Ended { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
