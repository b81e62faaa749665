namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>Decides how long a Kafka transaction stays open while the feed has a backlog. Pure.</summary>
internal sealed class CommitSchedule
{
    public const int MaxBatches = 16;

    /// <summary>Far more than a transaction holds, so the feed passes the cause of a rollback before it risks another.
    /// </summary>
    public const int BatchesAfterRollback = 16 * MaxBatches;

    /// <summary>The default of Kafka Streams with transactions.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    private TimeSpan _firstConfirmed;
    private int _batches;
    private int _cautiousBatches;

    /// <summary>Takes a confirmed batch, and tells whether another one may precede its commit.</summary>
    public bool MayPutOff(TimeSpan now, bool isFirst)
    {
        (_firstConfirmed, _batches) = isFirst ? (now, 1) : (_firstConfirmed, _batches + 1);
        return _cautiousBatches is 0 && _batches < MaxBatches && now - _firstConfirmed < Interval;
    }

    public void RolledBack() => _cautiousBatches = BatchesAfterRollback;

    public void BatchWritten() => _cautiousBatches = Math.Max(0, _cautiousBatches - 1);
}
