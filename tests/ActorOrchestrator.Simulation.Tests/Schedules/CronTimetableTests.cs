using ActorOrchestrator.Schedules;
using Cronos;

namespace ActorOrchestrator.Simulation.Tests.Schedules;

/// <summary>
/// Goal: in every time zone, no occurrence is lost, repeated or out of order at a transition.
/// Method: an oracle without Cronos, which reads the zone's wall clock every quarter of an hour.
/// </summary>
public sealed class CronTimetableTests
{
    private static readonly TimeSpan Step = TimeSpan.FromMinutes(15);
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private static readonly Rule[] Rules =
    [
        new("0 * * * *", IsInterval: true, time => time.Minute == 0),
        new("*/15 * * * *", IsInterval: true, _ => true),
        new("15 1-3 * * *", IsInterval: true, time => time is { Minute: 15, Hour: >= 1 and <= 3 }),
        new("0 0 * * *", IsInterval: false, time => time is { Minute: 0, Hour: 0 }),
        new("0 1 * * *", IsInterval: false, time => time is { Minute: 0, Hour: 1 }),
        new("30 2 * * *", IsInterval: false, time => time is { Minute: 30, Hour: 2 }),
        new("0,45 1,2,3,23 * * *", IsInterval: false, time => time is { Minute: 0 or 45, Hour: 1 or 2 or 3 or 23 }),
    ];

    [Fact]
    [Trait(Tier.Name, Tier.Slow)]
    public void Every_zone_has_the_occurrences_of_its_wall_clock_at_all_transitions_of_five_years()
    {
        (TimeZoneInfo Zone, DateTimeOffset Day)[] transitions =
        [
            .. from zone in TimeZoneInfo.GetSystemTimeZones()
               from day in Enumerable.Range(0, 5 * 366).Select(days => Start.AddDays(days))
               where zone.GetUtcOffset(day) != zone.GetUtcOffset(day.AddDays(1))
               select (zone, day),
        ];

        Assert.NotEmpty(transitions);
        foreach ((TimeZoneInfo zone, DateTimeOffset day) in transitions)
        {
            Array.ForEach(Rules, rule => Check(rule, zone, day.AddDays(-1), day.AddDays(2)));
        }
    }

    [Theory]
    [InlineData("@hourly")]
    [InlineData("@every_minute")]
    [InlineData("@every_second")]
    [InlineData("@yearly")]
    [InlineData("0 30 2 * * *")]
    [InlineData("0 10/20 2 * * *")]
    [InlineData("0 10,20-21 2 * * *")]
    [InlineData("*/30 30 2 * * *")]
    [InlineData("0 30 ? * * *")]
    [InlineData("0 30 2 * 3,10 0L")]
    [InlineData("0 30 2 29 2 *")]
    public void An_ordinary_zone_has_the_daylight_saving_rules_of_Cronos(string expression)
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin");
        var cronos = CronExpression.Parse(expression, CronFormat.IncludeSeconds);
        var timetable = CronTimetable.Parse(expression, zone.Id);
        DateTimeOffset[] nights = [new(2026, 3, 29, 0, 0, 0, TimeSpan.Zero), new(2026, 10, 25, 0, 0, 0, TimeSpan.Zero)];

        Assert.All(
            from night in nights from step in Enumerable.Range(-50, 250) select night.AddSeconds(step * 59.99),
            time => Assert.Equal(cronos.GetNextOccurrence(time, zone), timetable.After(time)));
    }

    private static void Check(Rule rule, TimeZoneInfo zone, DateTimeOffset start, DateTimeOffset end)
    {
        var timetable = CronTimetable.Parse(rule.Expression, zone.Id);
        DateTimeOffset[] expected = [.. Watch(rule, zone, start, end)];
        foreach ((DateTimeOffset earlier, DateTimeOffset later) in expected.Zip(expected.Skip(1)))
        {
            foreach (DateTimeOffset time in (DateTimeOffset[])[earlier, later.AddTicks(-1)])
            {
                if (timetable.AtOrBefore(time) != earlier || timetable.After(time) != later)
                {
                    Assert.Fail($"{rule.Expression} in {zone.Id}: {time:O} must be between {earlier:u} and {later:u}.");
                }
            }
        }
    }

    // A time is due when the clock first reaches or passes it. An interval is also due whenever the clock shows it.
    private static IEnumerable<DateTimeOffset> Watch(
        Rule rule, TimeZoneInfo zone, DateTimeOffset start, DateTimeOffset end)
    {
        DateTime unseen = start.UtcDateTime + zone.GetUtcOffset(start);
        for (DateTimeOffset now = start; now <= end; now += Step)
        {
            DateTime clock = now.UtcDateTime + zone.GetUtcOffset(now);
            bool isDue = rule.IsInterval && rule.Matches(clock);
            for (; unseen <= clock; unseen += Step)
            {
                isDue |= rule.Matches(unseen);
            }

            if (isDue)
            {
                yield return now;
            }
        }
    }

    private sealed record Rule(string Expression, bool IsInterval, Func<DateTime, bool> Matches);
}
