using Cronos;

namespace ActorOrchestrator.Schedules;

/// <summary>The occurrences of a cron expression in a time zone, as instants in UTC. Pure.</summary>
/// <remarks>
/// <para>Cronos sees only local times, and the zone is asked only for its offset at an instant. The other members of
/// <see cref="TimeZoneInfo"/> are wrong where the daylight saving offset is negative, as in Europe/Dublin.</para>
/// <para>A search assumes that the offset stays, and starts again at a transition that it has crossed. Local times that
/// a transition skips occur at that transition. Local times that it repeats occur again only in an interval.</para>
/// </remarks>
internal sealed class CronTimetable(CronExpression expression, bool isInterval, TimeZoneInfo zone)
{
    private const int FieldsWithSeconds = 6;
    private const int DateFields = 3;

    // In seconds. No zone changes its offset twice within this time.
    private const long Day = 24 * 60 * 60;

    /// <exception cref="FormatException">The message says what is wrong, and what is allowed.</exception>
    public static CronTimetable Parse(string expression, string timeZone)
    {
        var timetable = new CronTimetable(ParseExpression(expression), IsInterval(expression), FindZone(timeZone));
        return timetable.After(DateTimeOffset.UnixEpoch) is not null
            ? timetable
            : throw new FormatException(
                $"the cron expression \"{expression}\" never occurs. To turn a schedule off, pause or remove it.");
    }

    public DateTimeOffset? After(DateTimeOffset time)
    {
        long from = time.ToUnixTimeSeconds() + 1;
        while (true)
        {
            long offset = OffsetAt(from);
            long firstLocal = from + Math.Min(offset, OffsetAt(from - 1));
            if (expression.GetNextOccurrence(At(firstLocal), TimeZoneInfo.Utc, inclusive: true) is not { } local)
            {
                return null;
            }

            long found = Math.Max(from, local.ToUnixTimeSeconds() - offset);
            if (NearestOtherOffset(from, found) is { } transition)
            {
                from = transition;
            }
            else if (IsUnwantedRepetition(found))
            {
                from = found + 1;
            }
            else
            {
                return At(found);
            }
        }
    }

    public DateTimeOffset? AtOrBefore(DateTimeOffset time)
    {
        long from = time.ToUnixTimeSeconds();
        while (true)
        {
            long offset = OffsetAt(from);
            if (expression.GetPreviousOccurrence(At(from + offset), TimeZoneInfo.Utc, inclusive: true) is not { } local)
            {
                return null;
            }

            long found = local.ToUnixTimeSeconds() - offset;
            if (NearestOtherOffset(from, found) is { } beforeTransition)
            {
                DateTimeOffset transition = At(beforeTransition + 1);
                if (After(At(beforeTransition)) == transition)
                {
                    return transition;
                }

                from = beforeTransition;
            }
            else if (IsUnwantedRepetition(found))
            {
                from = found - 1;
            }
            else
            {
                return At(found);
            }
        }
    }

    private static DateTimeOffset At(long second) => DateTimeOffset.FromUnixTimeSeconds(second);

    private static string[] FieldsOf(string text) => text.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);

    // The rule of Cronos, which does not expose it: the second, minute or hour has a wildcard, a range or a step.
    private static bool IsInterval(string text) => FieldsOf(text) switch
    {
        [var macro] => macro.ToUpperInvariant() is "@EVERY_SECOND" or "@EVERY_MINUTE" or "@HOURLY",
        var fields => fields.SkipLast(DateFields).Any(part => part.Any(sign => sign is '*' or '?' or '-' or '/')),
    };

    private long OffsetAt(long second) => (long)zone.GetUtcOffset(At(second)).TotalSeconds;

    private bool IsUnwantedRepetition(long second)
    {
        if (isInterval)
        {
            return false;
        }

        long earlierOffset = OffsetAt(second - Day);
        long setBackBy = earlierOffset - OffsetAt(second);
        return setBackBy > 0 && OffsetAt(second - setBackBy) == earlierOffset;
    }

    /// <summary>The first second with another offset on the way, which may lead backwards; null if none has one.
    /// </summary>
    private long? NearestOtherOffset(long from, long to)
    {
        long offset = OffsetAt(from);
        long step = Day;
        while (from != to)
        {
            long next = from + Math.Clamp(to - from, -step, step);
            if (OffsetAt(next) == offset)
            {
                from = next;
            }
            else if (step == 1)
            {
                return next;
            }
            else
            {
                step /= 2;
            }
        }

        return null;
    }

    private static CronExpression ParseExpression(string text)
    {
        int fields = FieldsOf(text).Length;
        try
        {
            return CronExpression.Parse(
                text, fields >= FieldsWithSeconds ? CronFormat.IncludeSeconds : CronFormat.Standard);
        }
        catch (Exception fault) when (fault is FormatException or ArgumentException or MissingSeedException)
        {
            throw new FormatException(
                $"\"{text}\" is not a cron expression. {fault.Message} Allowed: minute, hour, day, month and weekday, "
                + "as in \"0 7 * * MON\", optionally with seconds first.",
                fault);
        }
    }

    private static TimeZoneInfo FindZone(string id) =>
        TimeZoneInfo.TryFindSystemTimeZoneById(id, out TimeZoneInfo? found)
            ? found
            : throw new FormatException(
                $"this machine has no time zone \"{id}\". Use an IANA name such as \"Europe/Berlin\". A container "
                + "image needs the package tzdata.");
}
