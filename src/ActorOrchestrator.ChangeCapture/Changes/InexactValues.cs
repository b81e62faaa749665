using ActorOrchestrator.ChangeCapture.Connect;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Sources;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>Stops a feed before its format would replace a value with another one. Pure; for one thread at a time.
/// </summary>
/// <remarks>Of a former row only the key counts. Otherwise the update that corrects a value would stop the feed too.
/// </remarks>
internal sealed class InexactValues
{
    private readonly FeedSpec _spec;
    private readonly TableCache<ChangeTable, Risk[]> _risks;

    public InexactValues(FeedSpec spec)
    {
        _spec = spec;
        _risks = new(RisksOf);
    }

    private enum Limit
    {
        /// <summary>The format has only the dates of the calendar.</summary>
        Calendar,

        /// <summary>Avro's long.</summary>
        SignedLong,

        /// <summary>Connect's Time and an ISO time.</summary>
        TimeOfDay,

        /// <summary>A connector's BOOLEAN, which the server stores as a number.</summary>
        Boolean,
    }

    /// <param name="change">As the sink would get it.</param>
    /// <exception cref="FeedException">AO-CAP-8119.</exception>
    public void Check(Change change)
    {
        if (change.Row is null)
        {
            return;
        }

        foreach (Risk risk in _risks[change.Table])
        {
            if (Exceeds(change.After, risk) || (risk.IsKey && Exceeds(change.Before, risk)))
            {
                throw Gap.Stop(
                    _spec, [new Gap(change.Table.Id, GapKinds.InexactValues)],
                    $"{change.Table}.{change.Table.Columns[risk.Column].Name} has {Describe(risk.Limit)}"
                    + SourceAdvice.Skip(_spec.Name, change.Origin));
            }
        }
    }

    private static bool Exceeds(ChangeRow? row, Risk risk)
    {
        if (row is null)
        {
            return false;
        }

        ref readonly Cell cell = ref row.Cells[risk.Column];
        return risk.Limit switch
        {
            Limit.Calendar => cell.Kind is CellKind.InvalidDate or CellKind.RequiredInvalidDate,
            Limit.SignedLong => cell.Kind is CellKind.Unsigned,
            Limit.Boolean => cell.Kind is CellKind.Integer && cell.Number is not (0 or 1),
            _ => cell.Kind is CellKind.Time && cell.Number is < 0 or >= TimeSpan.TicksPerDay,
        };
    }

    private static string Describe(Limit limit) => limit switch
    {
        Limit.Calendar => "a zero or invalid date, which would be sent as null or as 1970. Correct such rows, or drop "
            + "the column in the file's column rules.",
        Limit.SignedLong => "a BIGINT UNSIGNED of 2^63 or more, which Avro's long would turn into a negative number. "
            + "Set bigint.unsigned.handling.mode to precise.",
        Limit.Boolean => "a BOOLEAN that is neither 0 nor 1, which would be sent as true. Declare it as SMALLINT in "
            + "declared-types.",
        _ => "a TIME outside of one day, which would be sent as null or as midnight. Set time.precision.mode to "
            + "adaptive_time_microseconds.",
    };

    private static bool IsBoolean(DebeziumSpec connector, ChangeTable table, int at) => DeclaredType
        .Apply(connector.Columns.Declared, $"{table}.{table.Columns[at].Name}", table.Definitions[at])
        .Type.Typed is "BOOL" or "BOOLEAN";

    private Risk[] RisksOf(ChangeTable table)
    {
        // canal-json has every value as the server's text, and an event of an outbox has only texts of its row.
        if (_spec.Format is MessageFormat.CanalJson or MessageFormat.Outbox
            || !new Gap(table.Id, GapKinds.InexactValues).Stops(_spec))
        {
            return [];
        }

        List<Risk> risks = [];
        for (int at = 0; at < table.Columns.Length; at++)
        {
            bool isKey = table.Key.Contains(at);
            bool isValue = _spec.Debezium?.Columns.Sends($"{table}.{table.Columns[at].Name}") ?? true;
            if ((isKey || isValue) && LimitOf(table, at, isKey, isValue) is { } limit)
            {
                risks.Add(new Risk(at, limit, isKey));
            }
        }

        return [.. risks];
    }

    private Limit? LimitOf(ChangeTable table, int at, bool isKey, bool isValue)
    {
        DebeziumSpec? connector = _spec.Debezium;
        bool isAvro = (isKey && connector?.Key is AvroSpec) || (isValue && connector?.Value is AvroSpec);
        return table.Columns[at].Kind switch
        {
            // With ConvertZeroDateTime, the user has chosen what such a date becomes.
            ColumnKind.Date or ColumnKind.DateTime or ColumnKind.Timestamp
                when !_spec.Source.Conventions.ConvertZeroDateTime => Limit.Calendar,
            ColumnKind.Integer when connector is not null && IsBoolean(connector, table, at) => Limit.Boolean,
            ColumnKind.Integer when isAvro && !connector!.Columns.HasPreciseUnsigned => Limit.SignedLong,
            ColumnKind.Time when connector is { Columns.Times: not TimeMode.AdaptiveTimeMicroseconds } =>
                Limit.TimeOfDay,
            _ => null,
        };
    }

    private readonly record struct Risk(int Column, Limit Limit, bool IsKey);
}
