using System.Globalization;
using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>Finds the events that would run at another instant in the target.</summary>
/// <remarks>An event has a local time and the name of a zone, mostly <c>SYSTEM</c>, which means another zone on each
/// machine. Abbreviations such as CST are ambiguous, so both servers convert the days of the coming year.</remarks>
internal sealed class EventZones(ConnectedTask task, SourceTopology topology)
{
    private const int Days = 366;

    private readonly DateTimeOffset _now = task.Time.GetUtcNow();
    private readonly Dictionary<(ComparedServer Server, string Zone), string> _localTimes = [];

    /// <returns>A sentence for each such event, with what to do.</returns>
    public async Task<List<string>> FindShiftsAsync(SchemaObjects objects, CancellationToken stop)
    {
        ComparedServer target = task.Servers.Target;
        List<string> sentences = [];
        foreach (MovedProgram one in objects.Originals.Where(
            one => one.Object is { Kind: ObjectKind.Event, Problem: null }))
        {
            // A replica has the events of its primary, but does not run them.
            SourceServer origin = topology.PrimaryOf(one.Source);
            MovedProgram merged = objects.Programs.First(
                other => other.Object.Kind is ObjectKind.Event && other.Object.Name == one.Object.Name);
            ProgramText? there = objects.Missing.Contains(merged.Object)
                ? merged.Text
                : await StoredPrograms.ShowAsync(target, new(ObjectKind.Event, one.Object.Name, ""), stop)
                    .ConfigureAwait(false);
            if (there is null || merged.Object.Problem is not null)
            {
                continue;
            }

            string expected = await LocalTimesAsync(origin.Connection, one.Text!.Zone, stop).ConfigureAwait(false);
            string found = await LocalTimesAsync(target, there.Zone, stop).ConfigureAwait(false);

            // The rehearsal reports a zone that the target does not know.
            if (found is not "" && !found.Is(expected))
            {
                sentences.Add($"In the target, {one.Object} would run at another time: the time zone {there.Zone} "
                    + $"there differs from {one.Text.Zone} on {origin.Name}. Give the target's machine that time zone, "
                    + "and restart it. Or name the event's zone on the source: SET time_zone to it, and repeat the "
                    + "event's schedule with ALTER EVENT.");
            }
        }

        return sentences;
    }

    /// <returns>Empty if the server does not know the zone.</returns>
    private async Task<string> LocalTimesAsync(ComparedServer server, string zone, CancellationToken stop)
    {
        if (!_localTimes.TryGetValue((server, zone), out string? times))
        {
            IEnumerable<string> conversions =
                from day in Enumerable.Range(0, Days)
                let date = _now.AddDays(day).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture)
                select $"DATE_FORMAT(CONVERT_TZ('{date} 12:00:00','+00:00',{Quoted.Text(zone)}),'%d%T')";
            List<string[]> rows = await server.QueryAsync($"SELECT CONCAT({string.Join(',', conversions)})", stop)
                .ConfigureAwait(false);
            times = rows[0][0];
            _localTimes[(server, zone)] = times;
        }

        return times;
    }
}
