using System.Diagnostics;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>The conversation between the state of a tree and its reactor: one question, one answer.</summary>
internal static class ReactorProtocol
{
    /// <summary>Asks for a tick.</summary>
    /// <param name="Snapshot">What the reactor sees.</param>
    /// <param name="Context">The rest; its budget is the reactor's to set.</param>
    /// <param name="Causes">The traces of the commands that it answers.</param>
    public sealed record Tick(Snapshot Snapshot, TickContext Context, ImmutableArray<ActivityContext> Causes)
        : IInnerMessage;

    /// <summary>The reactor has answered.</summary>
    /// <param name="Tick">Which tick.</param>
    /// <param name="Result">Its answer.</param>
    /// <param name="Took">How long it took.</param>
    /// <param name="Trace">Its own trace, for what follows from it.</param>
    public sealed record Ticked(long Tick, TickResult Result, TimeSpan Took, ActivityContext Trace) : IInnerMessage
    {
        /// <summary>Whether the reactor was told that the process stops.</summary>
        public bool Draining { get; init; }
    }

    /// <summary>The reactor threw. The next tick gets a new one.</summary>
    /// <param name="Tick">Which tick.</param>
    /// <param name="Code">AO-REA-2502.</param>
    /// <param name="Reason">What it threw.</param>
    public sealed record TickFaulted(long Tick, string Code, string Reason) : IInnerMessage;
}
