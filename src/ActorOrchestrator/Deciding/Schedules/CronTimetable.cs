using Cronos;

namespace ActorOrchestrator.Deciding.Schedules;

/// <summary>The occurrences of a cron expression in a time zone, as instants in UTC. Pure.</summary>
internal sealed class CronTimetable(CronExpression expression, TimeZoneInfo zone)
{
    private const int FieldsWithSeconds = 6;

    /// <exception cref="FormatException">The message says what is wrong, and what is allowed.</exception>
    public static CronTimetable Parse(string expression, string timeZone)
    {
        var timetable = new CronTimetable(ParseExpression(expression), FindZone(timeZone));
        return timetable.After(DateTimeOffset.UnixEpoch) is not null
            ? timetable
            : throw new FormatException(
                $"the cron expression \"{expression}\" never occurs. To turn a schedule off, pause or remove it.");
    }

    public DateTimeOffset? After(DateTimeOffset time) => expression.GetNextOccurrence(time, zone)?.ToUniversalTime();

    public DateTimeOffset? AtOrBefore(DateTimeOffset time) =>
        expression.GetPreviousOccurrence(time, zone, inclusive: true)?.ToUniversalTime();

    private static CronExpression ParseExpression(string text)
    {
        int fields = text.Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries).Length;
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
