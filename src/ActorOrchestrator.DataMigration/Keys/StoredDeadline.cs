namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>Deadlines in the store are Unix milliseconds, since the next leader must be able to read them.</summary>
internal static class StoredDeadline
{
    /// <summary>Whether a deadline is still to be waited for.</summary>
    /// <remarks>One that is more than twice its duration away was set by a clock that has been put back since, or by a
    /// leader whose clock is ahead. It counts as passed, so that a wait of seconds cannot become one of hours.
    /// </remarks>
    /// <param name="deadline">As it is stored.</param>
    /// <param name="duration">How far ahead it was when it was set.</param>
    /// <param name="now">The wall clock.</param>
    public static bool IsAhead(long deadline, TimeSpan duration, long now) =>
        deadline > now && deadline - now <= 2 * duration.TotalMilliseconds;
}
