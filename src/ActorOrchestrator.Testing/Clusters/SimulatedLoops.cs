using ActorOrchestrator.Activations;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>Carries the loops of one process on one thread, in virtual time.</summary>
/// <remarks>
/// Each message takes a random moment to arrive, so that a seed is an order of things; the order between two loops is
/// kept, as between two actors. What a loop throws ends it as it would end an actor.
/// </remarks>
internal sealed class SimulatedLoops(VirtualTime time, ProcessGate gate, Random random) : IDisposable
{
    // Two actors of one process need microseconds; ten of them show most orders that there are.
    private const int TicksOfDelay = 100;

    private readonly List<SimulatedLoop> _all = [];

    /// <summary>Told of every message before its loop: for checks and for tests that lose messages.</summary>
    public Action<Loop, object>? OnMessage { get; set; }

    /// <summary>Wraps or replaces the loops that are started from now on.</summary>
    public Func<LoopSpec, LoopSpec> Wrap { get; set; } = static spec => spec;

    /// <summary>What loops have thrown.</summary>
    public List<Exception> Faults { get; } = [];

    /// <summary>The loops that live, for checks.</summary>
    public IEnumerable<Loop> Loops => _all.Where(loop => !loop.HasEnded).Select(loop => loop.Loop);

    /// <summary>Who is told in the name of a test, and hears nothing.</summary>
    public IPeer Start(LoopSpec spec, IPeer parent) => Start("root", spec, parent, null);

    public SimulatedLoop Start(string name, LoopSpec spec, IPeer parent, SimulatedLoop? above)
    {
        var loop = new SimulatedLoop(this, name, parent, above) { JobMailbox = (spec as JobActorSpec)?.Mailbox };
        _all.Add(loop);
        loop.Begin(Wrap(spec));
        return loop;
    }

    public void Later(TimeSpan after, Action action) => time.After(after, () => gate.Run(action));

    public void Soon(Action action) => Later(TimeSpan.FromTicks(random.Next(TicksOfDelay)), action);

    public ITimer Timer(TimeSpan after, Action action) => time.After(after, () => gate.Run(action));

    /// <summary>Tells each living loop of a type.</summary>
    public void TellAll<TLoop>(ILocalMessage message, IPeer from) =>
        _all.FindAll(loop => loop.Loop is TLoop).ForEach(loop => loop.Tell(message, from));

    public void Forget(SimulatedLoop loop) => _all.Remove(loop);

    /// <summary>Ends all, from the root on.</summary>
    public void Dispose() => _all.FirstOrDefault()?.End(null);
}
