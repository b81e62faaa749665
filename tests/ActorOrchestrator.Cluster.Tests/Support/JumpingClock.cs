namespace ActorOrchestrator.Cluster.Tests.Support;

/// <summary>Real time whose wall clock is set forward or back by hours at every reading. Every node of these tests
/// has one, so a duration that is measured on the wall clock fails them.</summary>
internal sealed class JumpingClock : TimeProvider
{
    private int _readings;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddHours(Interlocked.Increment(ref _readings) % 3);
}
