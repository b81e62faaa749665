using ActorOrchestrator.DataMigration.Keys;

namespace ActorOrchestrator.DataMigration.Scheduling.Placing;

/// <summary>What keeps sources from being moved to and fro. Times are Unix milliseconds.</summary>
internal static class Damping
{
    /// <summary>Until when a source waits for the worker that it has lost (X6); 0 if it does not wait.</summary>
    public static long HeldUntil(PlaceRecord place, MigrationOptions options, long now)
    {
        long until = place.LostAt + (long)options.HoldForLast.TotalMilliseconds;
        return place.LostWorker is not "" && StoredDeadline.IsAhead(until, options.HoldForLast, now) ? until : 0;
    }

    /// <summary>Until when a source rests because it was moved too often (X7); 0 if it need not.</summary>
    public static long RestsUntil(PlaceRecord place, MigrationOptions options, long now)
    {
        int most = options.MovesPerMinuteMax;
        if (most == 0 || place.Moves.Length < most)
        {
            return 0;
        }

        long until = place.Moves[^most] + (long)TimeSpan.FromMinutes(1).TotalMilliseconds;
        return StoredDeadline.IsAhead(until, TimeSpan.FromMinutes(1), now) ? until : 0;
    }

    /// <summary>Whether a worker is lost no more often than others are.</summary>
    public static bool IsCalm(ImmutableArray<long> losses, MigrationOptions options, long now)
    {
        if (options.FlapLosses == 0 || losses.Length < options.FlapLosses)
        {
            return true;
        }

        bool often = losses[^options.FlapLosses] > now - (long)options.FlapWindow.TotalMilliseconds;
        long quietAt = losses[^1] + (long)options.FlapQuiet.TotalMilliseconds;
        return !often || !StoredDeadline.IsAhead(quietAt, options.FlapQuiet, now);
    }

    /// <summary>The place of a source that was moved automatically.</summary>
    public static PlaceRecord Moved(PlaceRecord place, MigrationOptions options, long now) => place with
    {
        LostWorker = "",
        LostAt = 0,
        Moves = options.MovesPerMinuteMax == 0 ? [] : [.. place.Moves.Append(now).TakeLast(Limits.MovesKept)],
    };
}
