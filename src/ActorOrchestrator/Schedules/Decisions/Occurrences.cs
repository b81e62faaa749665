namespace ActorOrchestrator.Schedules;

/// <summary>The occurrences of a schedule: those of a replaced expression up to the change, and those of the current
/// one after it. Pure.</summary>
internal sealed class Occurrences(CronTimetable current, FormerExpression? former)
{
    private readonly CronTimetable? _former = TimetableOf(former);
    private readonly DateTimeOffset _changedAt = former?.Until ?? DateTimeOffset.MinValue;

    /// <returns><see cref="DateTimeOffset.MaxValue"/> if there is none.</returns>
    public DateTimeOffset After(DateTimeOffset time)
    {
        if (_former?.After(time) is { } old && old <= _changedAt)
        {
            return old;
        }

        return current.After(time > _changedAt ? time : _changedAt) ?? DateTimeOffset.MaxValue;
    }

    /// <summary>The earliest of the last occurrences in a range. The cost does not depend on the range's length.
    /// </summary>
    /// <param name="count">How many of the last ones.</param>
    /// <param name="first">An occurrence, with which the range begins.</param>
    /// <param name="until">The end of the range, inclusive.</param>
    public DateTimeOffset EarliestOfLast(int count, DateTimeOffset first, DateTimeOffset until)
    {
        DateTimeOffset earliest = first;
        for (int i = 0; i < count; i++)
        {
            if (AtOrBefore(until) is not { } previous || previous <= first)
            {
                return first;
            }

            (earliest, until) = (previous, previous.AddSeconds(-1));
        }

        return earliest;
    }

    /// <summary>Counts from the occurrence <paramref name="first"/> to <paramref name="until"/>, inclusive.</summary>
    public int Count(DateTimeOffset first, DateTimeOffset until, int limit)
    {
        int count = 0;
        for (DateTimeOffset next = first; next <= until && count < limit; next = After(next))
        {
            count++;
        }

        return count;
    }

    private static CronTimetable? TimetableOf(FormerExpression? former)
    {
        try
        {
            return former is null ? null : CronTimetable.Parse(former.Expression, former.TimeZone);
        }
        catch (FormatException)
        {
            // This machine lacks the old zone. The first run that was due is in the checkpoint, and still happens.
            return null;
        }
    }

    private DateTimeOffset? AtOrBefore(DateTimeOffset time)
    {
        if (current.AtOrBefore(time) is { } recent && recent > _changedAt)
        {
            return recent;
        }

        return _former?.AtOrBefore(time < _changedAt ? time : _changedAt);
    }
}
