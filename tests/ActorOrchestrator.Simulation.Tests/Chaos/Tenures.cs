namespace ActorOrchestrator.Simulation.Tests.Chaos;

/// <summary>L12: follows the leaders' reactors from their first tick to their disposal.</summary>
/// <param name="laws">Told when two of them meet.</param>
/// <param name="runs">Whether the process of a member runs, and so could have ended its reactor.</param>
internal sealed class Tenures(Laws laws, Func<string, bool> runs)
{
    private readonly List<TickContext> _open = [];

    public void OnFirstTick(TickContext first)
    {
        foreach (TickContext old in _open)
        {
            laws.Hold(!old.MayAct(), $"L12 {old.MemberId} may still act at the first tick of {first.MemberId}");
            laws.Hold(!runs(old.MemberId), $"L12 {old.MemberId} has not ended at the first tick of {first.MemberId}");
        }

        _open.Add(first);
    }

    public void OnDisposed(TickContext first)
    {
        laws.Hold(first.Lost.IsCancellationRequested, $"L12 {first.MemberId} is disposed of before its token fires");
        _open.Remove(first);
    }
}
