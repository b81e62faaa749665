namespace ActorOrchestrator.Entities.Ids;

/// <summary>Forecasts what the ids of one partition will take in six hours. Pure.</summary>
/// <remarks>The rate is the lowest of the last three intervals, so a burst that is shorter than one interval does not
/// count. Times are those of the wall clock, by which ids expire.</remarks>
internal sealed class IdForecast
{
    public static readonly TimeSpan Horizon = TimeSpan.FromHours(6);

    private const int Intervals = 3;

    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);

    // Under a steady load, new pages replace those that expire this soon.
    private static readonly TimeSpan ShortLife = IdRetention.DefaultReplyWindow * 1.5;

    private readonly IdLog _ids;
    private readonly Queue<IdSize> _added;
    private DateTimeOffset? _measuredAt;
    private IdSize _lasting;

    /// <param name="added">What the previous owner has expected. Otherwise each deploy would end an alert.</param>
    public IdForecast(IdLog ids, IdSize added)
    {
        _ids = ids;
        _added = new Queue<IdSize>(Enumerable.Repeat(added, Intervals));
    }

    /// <returns>Null until an interval has passed since the last result.</returns>
    public IdOutlook? MeasureIfDue(DateTimeOffset now)
    {
        if (_measuredAt is { } before)
        {
            if (now - before < Interval)
            {
                return null;
            }

            // Both sizes are for the same time, so they differ by what was added, whatever has expired meanwhile.
            IdSize gained = _ids.SizeAt(before + Horizon) - _lasting;
            _added.Dequeue();
            _added.Enqueue(gained * (Horizon / (now - before)));
        }

        _measuredAt = now;
        _lasting = _ids.SizeAt(now + Horizon);
        IdSize added = _added.MinBy(size => size.Memory);
        return new IdOutlook(_ids.SizeAt(now), added, _lasting + added + _ids.SizeOfPagesUntil(now + ShortLife));
    }
}

/// <summary>What the ids of a partition take now, and at the end of <see cref="IdForecast.Horizon"/>.</summary>
/// <param name="Added">What is added until then and still there, at the recent rate.</param>
/// <param name="Later">With that, and without what expires.</param>
internal sealed record IdOutlook(IdSize Now, IdSize Added, IdSize Later)
{
    // A smaller change is not worth a write.
    private const int Precision = 32;

    public IdSize Peak() => new(Math.Max(Now.Stored, Later.Stored), Math.Max(Now.Memory, Later.Memory));

    public bool IsCloseTo(IdOutlook other)
    {
        return IsSmall(Now - other.Now) && IsSmall(Later - other.Later);

        bool IsSmall(IdSize change) => Math.Abs(change.Stored) <= Peak().Stored / Precision
            && Math.Abs(change.Memory) <= Peak().Memory / Precision;
    }
}
