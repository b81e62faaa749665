using System.Globalization;
using System.Text;

namespace ActorOrchestrator.DataMigration.MySql.Source.Following;

/// <summary>Makes a statement mean the same on a server in another time zone. Only the source knows its own zone,
/// which the log calls SYSTEM, so it is asked.</summary>
internal sealed class SourceZone(SourceScope scope)
{
    private const string Utc = "+00:00";
    private const long Week = 7 * 24 * 3600;

    /// <summary>Covers the week between two samples, and the difference between a local time and UTC.</summary>
    private const long Margin = Week + (24 * 3600);

    private const string Eight = "(SELECT 0 AS n UNION SELECT 1 UNION SELECT 2 UNION SELECT 3 UNION SELECT 4 "
        + "UNION SELECT 5 UNION SELECT 6 UNION SELECT 7)";

    /// <summary>The numbers n from 0 to 4,095: as weeks, all that a TIMESTAMP can hold.</summary>
    private const string Weeks =
        $"(SELECT a.n + 8 * b.n + 64 * c.n + 512 * d.n AS n FROM {Eight} a, {Eight} b, {Eight} c, {Eight} d) weeks";

    /// <summary>Gives a statement a zone that any server knows, and writes its literals for that zone. It is UTC if
    /// nothing else depends on the zone, because rows and the definitions of the copy are in UTC too.</summary>
    /// <param name="written">With the zone that the log names.</param>
    /// <param name="times">Null to leave the text as it is.</param>
    /// <param name="stop">Gives up.</param>
    public async Task<WrittenDdl> ResolveAsync(WrittenDdl written, LocalTimes? times, CancellationToken stop)
    {
        DdlSession session = written.Session!;
        DdlSession portable = session;
        if (times is { NeedsZone: false })
        {
            portable = session with { TimeZone = Utc };
        }
        else if (session.TimeZone is "SYSTEM"
            || (session.TimeZone is not ['+' or '-', ..] && times is { Literals.IsEmpty: false }))
        {
            portable = await AtOffsetAsync(session, stop).ConfigureAwait(false);
        }

        string sql = times is null || portable.TimeZone.Is(session.TimeZone)
            ? written.Sql
            : await ShiftAsync(written, times, portable.TimeZone, stop).ConfigureAwait(false);
        return written with { Sql = sql, Session = portable };
    }

    /// <summary>The same for a statement whose zone is not in the log: it gets that of new sessions.</summary>
    public async Task<WrittenDdl> AssumeDefaultAsync(WrittenDdl written, CancellationToken stop)
    {
        string zone = (await scope.AskAsync("SELECT @@GLOBAL.time_zone", stop).ConfigureAwait(false))[0][0];
        return await ResolveAsync(written with { Session = written.Session! with { TimeZone = zone } }, null, stop)
            .ConfigureAwait(false);
    }

    private static string Instant(string seconds) => $"(TIMESTAMP'1970-01-01 00:00:00' + INTERVAL {seconds} SECOND)";

    private async Task<DdlSession> AtOffsetAsync(DdlSession session, CancellationToken stop)
    {
        string zone = Queries.Literal(session.TimeZone);
        string OffsetAt(string seconds) =>
            $"TIMESTAMPDIFF(MINUTE, {Instant(seconds)}, CONVERT_TZ({Instant(seconds)}, '{Utc}', {zone}))";

        string now = (session.UnixMicroseconds / 1_000_000).ToString(CultureInfo.InvariantCulture);
        string sql = string.Create(
            CultureInfo.InvariantCulture,
            $"SELECT {OffsetAt(now)}, MAX(IF(s <= {now}, s, NULL)), MIN(IF(s > {now}, s, NULL)) "
            + $"FROM (SELECT (n + 1) * {Week} AS s FROM {Weeks}) samples "
            + $"WHERE s < {int.MaxValue} AND {OffsetAt("s")} <> {OffsetAt(now)}");
        string[] found = (await scope.AskAsync(sql, stop).ConfigureAwait(false))[0];
        long minutes = Queries.Number(found[0]);
        return session with
        {
            TimeZone = string.Create(
                CultureInfo.InvariantCulture, $@"{(minutes < 0 ? '-' : '+')}{TimeSpan.FromMinutes(minutes):hh\:mm}"),
            OffsetSince = found[1] is "" ? 0 : Queries.Number(found[1]) + Margin,
            OffsetUntil = found[2] is "" ? 0 : Math.Max(1, Queries.Number(found[2]) - Margin),
        };
    }

    private async Task<string> ShiftAsync(WrittenDdl written, LocalTimes times, string zone, CancellationToken stop)
    {
        string zones = $"{Queries.Literal(written.Session!.TimeZone)}, {Queries.Literal(zone)}";
        var sql = new StringBuilder();
        int done = 0;

        // A table may have more partitions than a result may have columns.
        foreach ((Range Place, string Text)[] some in times.Literals.Chunk(1000))
        {
            IEnumerable<string> shifted = some.Select(one => Queries.Literal(one.Text))
                .Select(text => $"CAST(NULLIF(CONVERT_TZ({text}, {zones}), CAST({text} AS DATETIME(6))) AS CHAR)");
            string select = $"SELECT {string.Join(", ", shifted)}";
            string[] found = (await scope.AskAsync(select, stop).ConfigureAwait(false))[0];

            // A zero date, and a time that is the same in both zones, stay as they are written.
            foreach (((Range place, _), string text) in some.Zip(found).Where(each => each.Second is not ""))
            {
                sql.Append(written.Sql[done..place.Start]).Append(Quoted.Text(text));
                done = place.End.Value;
            }
        }

        return sql.Append(written.Sql.AsSpan(done)).ToString();
    }
}
