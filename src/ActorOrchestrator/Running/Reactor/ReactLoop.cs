using System.Diagnostics;
using ActorOrchestrator.Deciding.Reactor;
using ActorOrchestrator.Running.Context;
using ActorOrchestrator.Running.Loops;
using static ActorOrchestrator.Running.Reactor.ReactorProtocol;

namespace ActorOrchestrator.Running.Reactor;

/// <summary>Runs the user's reactor.</summary>
/// <remarks>
/// <para><b>States.</b> None but the reactor itself: it answers each tick before it takes the next message.</para>
/// <para><b>Failure.</b> What the reactor throws ends the reactor, not the tree: the next tick gets a new one.</para>
/// </remarks>
internal sealed class ReactLoop(ICarrier carrier, TreeContext tree, Func<IReactor> newReactor) : Loop
{
    private readonly IdleCost _idle = new();
    private IReactor? _reactor;

    public override bool Handle(object message, IPeer sender)
    {
        if (message is not Tick tick)
        {
            return false;
        }

        sender.Tell(Run(tick), carrier.Self);
        return true;
    }

    public override void End() => (_reactor as IDisposable)?.Dispose();

    private ILocalMessage Run(Tick tick)
    {
        TimeSpan since = tree.Now;
        using var budget = new CancellationTokenSource(tree.Options.TickBudget, tree.Time);

        // A tick that only looks whether time has changed something is nobody's trace.
        using Activity? span = tick.Context.Reasons is TickReasons.Timer
            ? null
            : tree.Telemetry.Begin("tick", tick.Causes.AsSpan());
        ActivityContext trace = span?.Context ?? default;
        try
        {
            _reactor ??= newReactor();
            TickContext context = tick.Context with { Budget = budget.Token, Trace = trace };
            TickResult result = Whole(_reactor.Tick(tick.Snapshot, context));
            TimeSpan now = tree.Now;
            if (tree.Options is { IdleTickInterval: null, IdleDefault.Ticks: 0 }
                && _idle.Add(context.Reasons, result, now - since, now))
            {
                tree.Telemetry.IdleTicks(_idle.TicksPerSecond, _idle.PercentOfCore);
            }

            return new Ticked(context.Tick, result, now - since, trace) { Draining = context.Draining };
        }
        catch (Exception fault)
        {
            // L11: a faulty reactor must not take the feed and the pending groups with it.
            span?.SetStatus(ActivityStatusCode.Error, fault.Message);
            tree.Telemetry.ReactorThrew(tick.Context.Tick, fault);
            (_reactor as IDisposable)?.Dispose();
            _reactor = null;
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
}
