using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;

namespace ActorOrchestrator.ChangeCapture.Running;

/// <summary>Says when a heartbeat or a watermark is due. Pure.</summary>
internal sealed class FeedSignals(FeedSpec spec)
{
    private TimeSpan? _beatAt;
    private long _markedTs;

    public bool AreSent => spec.HasWatermarks || spec.Debezium?.Heartbeat is not null;

    /// <param name="stored">The checkpoint in etcd. Only of that is it sure that nothing before it is sent again, and
    /// that all behind it gets a greater ts on any capture.</param>
    /// <param name="elapsed">The monotonic clock.</param>
    /// <param name="now">The wall clock.</param>
    /// <returns>Null if none is.</returns>
    public Change? Due(Cursor stored, TimeSpan elapsed, DateTimeOffset now)
    {
        if (spec.Debezium?.Heartbeat is { } interval && !(elapsed - _beatAt < interval))
        {
            _beatAt = elapsed;
            return new Signal.Heartbeat().At(new ChangeOrigin(stored.Ts, now));
        }

        if (!spec.HasWatermarks || stored.Ts <= _markedTs)
        {
            return null;
        }

        _markedTs = stored.Ts;
        return new Signal.Watermark([.. stored.Definitions?.Tables.Keys.Where(spec.Filter.Passes) ?? []])
            .At(new ChangeOrigin(Timestamps.WatermarkOf(stored.Ts), Timestamps.TimeOf(stored.Ts)));
    }
}
