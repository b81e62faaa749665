using System.Globalization;

namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>The part of an ALTER TABLE that converts stored values between the source's time zone and UTC.</summary>
/// <remarks>The log calls the zone of the source's machine SYSTEM, so the target runs the statement with the offset
/// that this zone had at that moment. That is right for all rows from the time in which the zone has that offset.
/// </remarks>
internal static class ZoneConversion
{
    public static bool HasSeasons(WrittenDdl written) =>
        written.Session is { OffsetSince: > 0 } or { OffsetUntil: > 0 };

    /// <returns>Null if the step converts nothing.</returns>
    public static ConversionCheck? Of(DdlStep step, TableDraft draft)
    {
        DdlSession session = step.Origin!.Statements.First(HasSeasons).Session!;
        List<string> conditions = [];
        List<string> changes = [];
        foreach (ColumnSchema column in draft.After.Columns.Where(column => draft.IsDefined(column.Name)))
        {
            ColumnSchema? old = draft.OriginOf(column.Name);
            string[] own = [.. Conditions(draft, old, column, session)];
            if (own is not [])
            {
                // Under its former name: the task does the rest of the statement when it is resumed.
                ColumnSchema typed = draft.Dialect.Of(column) with { Name = (old ?? column).Name };
                conditions.AddRange(own);
                changes.Add($"{(old is null ? "ADD" : "MODIFY")} {TableText.Of(typed, Charset.None)}");
            }
        }

        if (changes is [])
        {
            return null;
        }

        var refusal = new RunnerException(
            "AO-DDL-5154",
            $"The statement at {step.Position} converts times in a zone of the source whose offset changes, as "
            + $"with summer time. The target would give some rows of {step.Target} other values. Run there: SET "
            + $"time_zone = '<zone>'; ALTER TABLE {step.Target} {string.Join(", ", changes)}; then run ao task resume "
            + "<task>. The zone is that of the source's session: a name such as Europe/Berlin, which needs the tables "
            + "of mysql_tzinfo_to_sql, or SYSTEM if the target's machine has the same.")
        {
            Statement = step.Position,
        };
        return new ConversionCheck(
            $"SELECT 1 FROM {step.Target} WHERE {string.Join(" OR ", conditions)} LIMIT 1", refusal);
    }

    /// <summary>For a target that is no server: it knows no zones, and converts in UTC.</summary>
    /// <exception cref="RunnerException">AO-DDL-5154.</exception>
    public static void RefuseOutsideUtc(
        DdlOrigin origin, IEnumerable<DdlStatement> parts, TableSchema table, string position)
    {
        static bool IsLocal(WrittenDdl written) =>
            written.Session?.TimeZone is not (null or "" or "+00:00" or "UTC") || HasSeasons(written);

        if (origin.Statements.Any(IsLocal)
            && parts.OfType<ModifyColumn>().FirstOrDefault(change =>
                table.Column(change.Column) is { } old && Converts(old, change.Definition.Column)) is { } found)
        {
            throw new RunnerException(
                "AO-DDL-5154",
                $"The statement at {position} converts {Quoted.Write(found.Column)} from or to TIMESTAMP in the "
                + "source's time zone, and this target would convert its rows in UTC. To accept that, replace the "
                + "statement with itself: ao dm statement replace <task> -s <source>. For the source's values, empty "
                + "the target and start the task again with --remove-meta.")
            {
                Statement = position,
            };
        }
    }

    public static bool Converts(ColumnSchema old, ColumnSchema column) =>
        (old.Type.Name is "TIMESTAMP") != (column.Type.Name is "TIMESTAMP");

    /// <summary>Servers rewrite expressions, so one that is there already counts as the operator's work.</summary>
    private static bool IsSameExpression(ColumnSchema? old, ColumnSchema column) =>
        old is { IsStored: true } && old.Type.Equals(column.Type);

    private static IEnumerable<string> Conditions(
        TableDraft draft, ColumnSchema? old, ColumnSchema column, DdlSession session)
    {
        if (old is not null && column.Generated is null && Converts(old, column))
        {
            yield return IsOutside(old, session);
        }

        // A virtual column stores nothing, and a default fills only a new column.
        string? expression = column switch
        {
            { IsStored: true } when !IsSameExpression(old, column) => column.Generated,
            { Default: { IsExpression: true } value } when old is null => value.Text,
            _ => null,
        };
        for (var reader = new DdlReader(expression ?? ""); !reader.IsAtEnd; _ = reader.Any())
        {
            if (reader.Is("from_unixtime") || (reader.Is("unix_timestamp") && !reader.Is(")", 2)))
            {
                yield return "TRUE";
            }
            else if (reader.Next.Kind is TokenKind.Word or TokenKind.Name
                && draft.OriginOf(reader.Next.Text.ToLowerInvariant()) is { } input && Converts(input, column))
            {
                yield return IsOutside(input, session);
            }
        }
    }

    /// <summary>Zero dates are the same in all zones. What cannot be read as a time counts as outside.</summary>
    private static string IsOutside(ColumnSchema column, DdlSession session)
    {
        static string Time(long seconds) => string.Create(
            CultureInfo.InvariantCulture, $"'{DateTimeOffset.FromUnixTimeSeconds(seconds):yyyy-MM-dd HH:mm:ss}'");

        string name = Quoted.Write(column.Spelled);
        string time = $"CAST({name} AS DATETIME)";
        string until = session.OffsetUntil > 0 ? $" AND {time} <= {Time(session.OffsetUntil)}" : "";
        return $"({name} IS NOT NULL AND NOT IFNULL({time} < '1000-01-01' OR "
            + $"{time} >= {Time(session.OffsetSince)}{until}, FALSE))";
    }
}
