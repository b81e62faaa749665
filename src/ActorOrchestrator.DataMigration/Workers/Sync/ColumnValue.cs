using System.Globalization;

namespace ActorOrchestrator.DataMigration.Workers.Sync;

/// <summary>What a column has in a row that does not say, if that does not depend on other columns.</summary>
internal static class ColumnValue
{
    /// <param name="column">Whose; its default is no expression but <see cref="DefaultValue.Now"/>.</param>
    /// <param name="time">Of the event, Unix milliseconds: the CURRENT_TIMESTAMP of the row.</param>
    public static string WithoutRow(ColumnSchema column, long time)
    {
        string json = column switch
        {
            { Default: { } value } => Json(column.Type, value, time),
            { IsNullable: true } => JsonText.Null,
            _ => Json(column.Type, column.StandardDefault(), time),
        };

        // A database refuses a default that does not fit when the table is made, so here it can only be kept.
        return ValueFit.Fit(column.Type, json) ?? json;
    }

    /// <summary>Whether a default takes more than <see cref="WithoutRow"/>.</summary>
    public static bool IsComputed(DefaultValue? value) =>
        value is { IsExpression: true, Text: not DefaultValue.Now };

    private static string Json(ColumnType type, DefaultValue value, long time) => value switch
    {
        { IsBytes: true } => $"{{\"$b64\":\"{Convert.ToBase64String(Convert.FromHexString(value.Text))}\"}}",
        { IsExpression: true } => JsonText.Of(Now(type.Decimals, time)),
        { Text: ['-' or (>= '0' and <= '9'), ..] } when type.IsNumber => value.Text,
        _ => JsonText.Of(value.Text),
    };

    /// <summary>The time with the digits of a column. What is behind them is cut off, not rounded.</summary>
    private static string Now(int decimals, long time)
    {
        string text = DateTimeOffset.FromUnixTimeMilliseconds(time)
            .ToString("yyyy-MM-dd HH:mm:ss.fff", CultureInfo.InvariantCulture);
        return text[..^(decimals is 0 ? ".fff".Length : Math.Max(0, 3 - decimals))];
    }
}
