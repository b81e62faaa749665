using System.Diagnostics;
using ActorOrchestrator.Deciding.Reactor;
using ActorOrchestrator.Etcd.Leasing;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.Running.Reactor.ReactorProtocol;

namespace ActorOrchestrator.Running.Reactor;

/// <summary>Runs the user's reactor.</summary>
/// <remarks>
/// <para><b>States.</b> Without a reactor; with one; disposing of one, while the next tick waits.</para>
/// <para><b>The end.</b> The reactor ends when the gate closes, without waiting for the rest of its tree: the margin
/// of the lease is all the time there is before a successor begins, and an open transaction may take longer.</para>
/// <para><b>Failure.</b> What the reactor throws ends the reactor, not the tree: the next tick gets a new one.</para>
/// </remarks>
internal sealed class ReactLoop(ICarrier carrier, ReactorSpec spec) : Loop
{
    private readonly TreeContext _tree = spec.Tree;
    private readonly IdleCost _idle = new();
    private Current? _current;
    private bool _isDisposing;
    private (Tick Tick, IPeer Sender)? _waiting;

    public override bool Handle(object message, IPeer sender)
    {
        switch (message)
        {
            case Tick tick:
                _waiting = (tick, sender);
                break;
            case GateClosed:
                EndReactor();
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
            state.Tell(Answer(next), carrier.Self);
        }

        return true;
    }

    public override void End() => EndReactor();

    private ILocalMessage Answer(Tick tick)
    {
        using Watchdog.Call call = _tree.Watchdog.Enter("a tick", _tree.Options.TickBudget);
        ILocalMessage answer = spec.Gate.IsOpen
            ? Run(tick)
            : new Ticked(tick.Context.Tick, TickResult.Nothing, TimeSpan.Zero, default);

        // Within the call: a tick that hung has not returned, for the watchdog, until its reactor is gone.
        if (answer is TickFaulted || !spec.Gate.IsOpen)
        {
            EndReactor();
        }

        return answer;
    }

    private Current BeginReactor()
    {
        ReactorInstance instance = spec.NewReactor();
        LossSignal lost = spec.NewSignal();
        CancellationTokenRegistration onClosed = spec.Gate.Closed.UnsafeRegister(
            _ =>
            {
                // At once: the loop may be inside a tick.
                lost.Fire(isUrgent: true);
                carrier.Send(carrier.Self, new GateClosed());
            },
            null);
        return new Current(instance, lost, onClosed);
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
        Watchdog.Call call = _tree.Watchdog.Enter("the reactor's disposal", _tree.Options.TickBudget);
        _isDisposing = ReactorService.BeginDisposal(ending.Instance, (fault, isLater) =>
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

    private ILocalMessage Run(Tick tick)
    {
        TimeSpan since = _tree.Now;
        using var budget = new CancellationTokenSource(_tree.Options.TickBudget, _tree.Time);

        // A tick that only looks whether time has changed something is nobody's trace.
        using Activity? span = tick.Context.Reasons is TickReasons.Timer
            ? null
            : _tree.Telemetry.Begin("tick", tick.Causes.AsSpan());
        ActivityContext trace = span?.Context ?? default;
        try
        {
            _current ??= BeginReactor();
            TickContext context = tick.Context with
            {
                MemberId = spec.MemberId,
                MayAct = spec.Gate.Ask,
                Lost = _current.Lost.Token,
                Budget = budget.Token,
                Clock = _tree.Time,
                Trace = trace,
            };
            TickResult result = Whole(_current.Instance.Reactor.Tick(tick.Snapshot, context));
            TimeSpan now = _tree.Now;
            if (_tree.Options is { IdleTickInterval: null, IdleDefault.Ticks: 0 }
                && _idle.Add(context.Reasons, result, now - since, now))
            {
                _tree.Telemetry.IdleTicks(_idle.TicksPerSecond, _idle.PercentOfCore);
            }

            return new Ticked(context.Tick, result, now - since, trace) { Draining = context.Draining };
        }
        catch (Exception fault)
        {
            // L11: a faulty reactor must not take the feed and the pending groups with it.
            span?.SetStatus(ActivityStatusCode.Error, fault.Message);
            _tree.Telemetry.ReactorThrew(tick.Context.Tick, fault);
            return new TickFaulted(tick.Context.Tick, "AO-REA-2502", $"{fault.GetType().Name}: {fault.Message}");
        }
    }

    private static TickResult Whole(TickResult? result) => result switch
    {
        null => throw new InvalidOperationException("The reactor returned null. Type return TickResult.Nothing."),
        TickResult.Continue go when go.Groups.IsDefault || go.Effects.IsDefault || go.Effects.Contains(null!) =>
            throw new InvalidOperationException("The reactor returned a null list or a null effect."),
        TickResult.Finished { Groups.IsDefault: true } =>
            throw new InvalidOperationException("The reactor returned a null list."),
        _ => result,
    };

    private sealed record Current(ReactorInstance Instance, LossSignal Lost, CancellationTokenRegistration OnClosed);

    private sealed record GateClosed : IInnerMessage;

    private sealed record Disposed : IInnerMessage;
}
