namespace ActorOrchestrator.DataMigration.MySql.Tests.Source;

/// <summary>Real time, which a test can make seem to have passed.</summary>
internal sealed class LeapingClock : TimeProvider
{
    private long _ahead;

    /// <summary>Moves the wall clock, which <see cref="Leap"/> does not.</summary>
    public TimeSpan DateOffset { get; set; }

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + DateOffset;

    public void Leap(TimeSpan span) => Interlocked.Add(ref _ahead, (long)(span.TotalSeconds * TimestampFrequency));

    public override long GetTimestamp() => base.GetTimestamp() + Interlocked.Read(ref _ahead);
}
