using System.Diagnostics;

namespace ActorOrchestrator.Reactors.Reactor;

/// <summary>What the next tick is told beside its snapshot: inputs, outcomes, and the traces that cause it. Pure.
/// </summary>
internal sealed class TickInbox
{
    private readonly List<object> _inputs = [];
    private readonly List<SettledGroup> _settled = [];
    private ImmutableArray<ActivityContext> _causes = [];

    public bool HasInputs => _inputs.Count > 0;

    public bool IsFull => _inputs.Count >= Limits.InputsWaiting;

    public void AddInput(object input) => _inputs.Add(input);

    public void AddOutcomes(IEnumerable<SettledGroup> groups) => _settled.AddRange(groups);

    public void AddCause(ActivityContext trace)
    {
        if (trace != default && _causes.Length < Limits.Causes)
        {
            _causes = _causes.Add(trace);
        }
    }

    /// <summary>Empties the inbox into the context of a tick.</summary>
    public (TickContext Context, ImmutableArray<ActivityContext> Causes) Take(TickContext context)
    {
        var taken = (context with { Inputs = [.. _inputs], Settled = [.. _settled] }, _causes);
        _inputs.Clear();
        _settled.Clear();
        _causes = [];
        return taken;
    }

    /// <summary>A tick has decided nothing, so the next one is told the same, before what has come since.</summary>
    /// <param name="context">Of the tick that failed.</param>
    /// <param name="threw">Whether the reactor threw. Its inputs are dropped then: one may be the cause.</param>
    public void PutBack(TickContext context, bool threw)
    {
        _inputs.InsertRange(0, threw ? [] : context.Inputs);
        _settled.InsertRange(0, context.Settled);
    }
}
