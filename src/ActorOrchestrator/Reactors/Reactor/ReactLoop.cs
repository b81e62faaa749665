using System.Diagnostics;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Runtime;
using static ActorOrchestrator.Reactors.Reactor.ReactorProtocol;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>Runs the user's reactor.</summary>
/// <remarks>
/// <para><b>States.</b> Without a reactor; with one; waiting for the reply of one that is an actor; disposing of
/// one, while the next tick waits.</para>
/// <para><b>The end.</b> The reactor ends when the gate closes, without waiting for the rest of its tree: the margin
/// of the lease is all the time there is before a successor begins, and an open transaction may take longer.</para>
/// <para><b>Failure.</b> What the reactor throws ends the reactor, not the tree: the next tick gets a new one.</para>
/// </remarks>
internal sealed class ReactLoop(ICarrier carrier, ReactorSpec spec) : Loop
{
    private readonly TreeContext _tree = spec.Tree;
    private readonly IdleCost _idle = new();
    private Current? _current;
    private OpenTick? _open;
    private (IGuest Actor, Action Dispose)? _stopping;
    private bool _isDisposing;
    private (Tick Tick, IPeer Sender)? _waiting;

    public override bool LogsFailuresOfChildren => true;

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Tick tick:
                _waiting = (tick, sender);
                break;
            case Replied replied:
                OnReplied(replied);
                break;
            case ChildEnded ended:
                OnActorEnded(ended);
                break;
            case GateClosed:
                OnGateClosed();
                break;
            case Disposed:
                _isDisposing = false;
                break;
            default:
                return false;
        }

        if (!_isDisposing && _waiting is var (next, state))
        {
            _waiting = null;
            Begin(next, state);
        }

        return true;
    }

    // The reactor's actor outlives this loop until its handler has returned, and so do its services and its tick.
    public override void End()
    {
        EndReactor();
        if (_stopping is not var (actor, dispose))
        {
            _open?.Dispose();
            return;
        }

        actor.WhenEnded(() =>
        {
            dispose();
            _open?.Dispose();
        });
    }

    private void Begin(Tick tick, IPeer state)
    {
        var open = new OpenTick(
            tick, state, _tree.Now, _tree.Watchdog.Enter("a tick", _tree.Options.Advanced.TickBudget),
            new CancellationTokenSource(_tree.Options.Advanced.TickBudget, _tree.Time));
        if ((spec.Gate.IsOpen ? Run(open) : open.Nothing) is { } answer)
        {
            Finish(open, answer);
        }
    }

    private void Finish(OpenTick open, ILocalMessage answer)
    {
        // Within the call: a tick that hung has not returned, for the watchdog, until its reactor is gone.
        if (answer is TickFaulted || !spec.Gate.IsOpen)
        {
            EndReactor();
        }

        _open = null;
        open.Dispose();
        open.State.Tell(answer, carrier.Self);
    }

    private void OnReplied(Replied replied)
    {
        if (_open is { } open && open.Tick.Context.Tick == replied.Tick)
        {
            Finish(open, Guarded(open, span: null, () => Answer(open, replied.Payload switch
            {
                TickResult result => result,
                Exception fault => throw new InvalidOperationException(fault.Message, fault),
                var other => throw new InvalidOperationException(
                    $"The actor replied with {other.GetType().Name}. Call Sender.Tell(TickResult.Nothing)."),
            }))!);
        }
    }

    private void OnActorEnded(ChildEnded ended)
    {
        if (_stopping is var (actor, dispose) && actor.Equals(ended.Child))
        {
            _stopping = null;
            dispose();
            return;
        }

        _current = _current! with { Actor = null };
        Exception fault = ended.Cause ?? new InvalidOperationException("The actor has stopped itself.");
        if (_open is { } open)
        {
            Finish(open, Faulted(open, fault));
        }
        else
        {
            _tree.Telemetry.ReactorThrew(_current.LastTick, fault);
            EndReactor();
        }
    }

    private void OnGateClosed()
    {
        EndReactor();
        if (_open is { } open)
        {
            Finish(open, open.Nothing);
        }
    }

    private Current BeginReactor()
    {
        ReactorInstance instance = spec.NewReactor();
        var actor = instance.Reactor is ActorReactor own
            ? (IGuest)carrier.Start("reactor", new ReactorActorSpec(own.Props))
            : null;
        LossSignal lost = spec.NewSignal();
        CancellationTokenRegistration onClosed = spec.Gate.Closed.UnsafeRegister(
            _ =>
            {
                // At once: the loop may be inside a tick.
                lost.Fire(isUrgent: true);
                carrier.Send(carrier.Self, new GateClosed());
            },
            null);
        return new Current(instance, actor, lost, onClosed);
    }

    private void EndReactor()
    {
        if (_current is not { } ending)
        {
            return;
        }

        _current = null;
        ending.OnClosed.Unregister();
        ending.Lost.Fire(isUrgent: true);
        Watchdog.Call call = _tree.Watchdog.Enter("the reactor's disposal", _tree.Options.Advanced.TickBudget);
        if (ending.Actor is { } actor)
        {
            // It may use its services until it has ended.
            (_isDisposing, _stopping) = (true, (actor, Dispose));
            actor.StopAfterHandler();
        }
        else
        {
            Dispose();
        }

        void Dispose() => _isDisposing = ReactorService.BeginDisposal(ending.Instance, (fault, isLater) =>
        {
            if (fault is not null)
            {
                _tree.Telemetry.DisposeThrew(fault);
            }

            if (isLater)
            {
                carrier.Send(carrier.Self, new Disposed());
            }

            call.Dispose();
        });
    }

    /// <returns>Null if an actor has got the tick.</returns>
    private ILocalMessage? Run(OpenTick open)
    {
        (Snapshot snapshot, TickContext context, ImmutableArray<ActivityContext> causes) = open.Tick;

        // A tick that only looks whether time has changed something is nobody's trace.
        using Activity? span =
            context.Reasons is TickReasons.Timer ? null : _tree.Telemetry.Begin("tick", causes.AsSpan());
        open.Trace = span?.Context ?? default;
        return Guarded(open, span, () =>
        {
            _current ??= BeginReactor();
            _current.LastTick = context.Tick;
            TickContext whole = context with
            {
                MemberId = spec.MemberId,
                MayAct = spec.Gate.Ask,
                Lost = _current.Lost.Token,
                Budget = open.Budget.Token,
                Clock = _tree.Time,
                Trace = open.Trace,
            };
            if (_current.Actor is not { } actor)
            {
                return Answer(open, _current.Instance.Reactor.Tick(snapshot, whole));
            }

            _open = open;
            actor.Deliver(
                new ReactorTick(snapshot, whole), reply => carrier.Send(carrier.Self, new Replied(whole.Tick, reply)));
            return null;
        });
    }

    private Ticked Answer(OpenTick open, TickResult? returned)
    {
        (TickResult result, TickContext context, TimeSpan now) = (Whole(returned), open.Tick.Context, _tree.Now);
        if (_tree.Options is { Advanced.IdleTickInterval: null, IdleDefault.Ticks: 0 }
            && _idle.Add(context.Reasons, result, now - open.Since, now))
        {
            _tree.Telemetry.IdleTicks(_idle.TicksPerSecond, _idle.PercentOfCore);
        }

        return new Ticked(context.Tick, result, now - open.Since, open.Trace) { Draining = context.Draining };
    }

    // L11: a faulty reactor must not take the feed and the pending groups with it.
    private ILocalMessage? Guarded(OpenTick open, Activity? span, Func<ILocalMessage?> run)
    {
        try
        {
            return run();
        }
        catch (Exception fault)
        {
            span?.SetStatus(ActivityStatusCode.Error, fault.Message);
            return Faulted(open, fault);
        }
    }

    private TickFaulted Faulted(OpenTick open, Exception fault)
    {
        _tree.Telemetry.ReactorThrew(open.Tick.Context.Tick, fault);
        return new TickFaulted(open.Tick.Context.Tick, "AO-REA-2502", $"{fault.GetType().Name}: {fault.Message}");
    }

    private static TickResult Whole(TickResult? result) => result switch
    {
        null => throw new InvalidOperationException("The reactor returned null. Return TickResult.Nothing."),
        TickResult.Continue go when go.Groups.IsDefault || go.Effects.IsDefault || go.Effects.Contains(null!) =>
            throw new InvalidOperationException("The reactor returned a null list or a null effect."),
        TickResult.Finished { Groups.IsDefault: true } =>
            throw new InvalidOperationException("The reactor returned a null list."),
        _ => result,
    };

    private sealed record Current(
        ReactorInstance Instance, IGuest? Actor, LossSignal Lost, CancellationTokenRegistration OnClosed)
    {
        public long LastTick { get; set; }
    }

    /// <summary>A tick from its start to its answer, which an actor gives later.</summary>
    private sealed record OpenTick(
        Tick Tick, IPeer State, TimeSpan Since, Watchdog.Call Call, CancellationTokenSource Budget) : IDisposable
    {
        public ActivityContext Trace { get; set; }

        public Ticked Nothing => new(Tick.Context.Tick, TickResult.Nothing, TimeSpan.Zero, default);

        public void Dispose()
        {
            Budget.Dispose();
            Call.Dispose();
        }
    }

    private sealed record Replied(long Tick, object Payload) : IInnerMessage;

    private sealed record GateClosed : IInnerMessage;

    private sealed record Disposed : IInnerMessage;
}
