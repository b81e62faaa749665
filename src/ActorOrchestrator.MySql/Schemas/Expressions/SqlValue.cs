using System.Globalization;
using ActorOrchestrator.MySql.Schemas.Values;

namespace ActorOrchestrator.MySql.Schemas.Expressions;

/// <summary>A value within an expression.</summary>
internal abstract record SqlValue
{
    private static readonly ColumnType OfDates = new("DATETIME") { Decimals = 6 };
    private static readonly ColumnType OfTimes = new("TIME") { Decimals = 6 };

    private SqlValue()
    {
    }

    /// <summary>As rows have it.</summary>
    public abstract string Json { get; }

    public static SqlValue Nothing { get; } = new Null();

    public static SqlValue True { get; } = new Number(new SqlNumber(1, 0));

    public static SqlValue False { get; } = new Number(new SqlNumber(0, 0));

    /// <summary>What a column has.</summary>
    /// <param name="type">Of the column; the value fits it.</param>
    /// <param name="json">The value.</param>
    public static SqlValue Of(ColumnType type, string json) => type switch
    {
        _ when json is JsonText.Null => Nothing,
        { Name: "DATE" or "DATETIME" or "TIMESTAMP" } => Moment.Read(OfDates, json)!,
        { Name: "TIME" } => Moment.Read(OfTimes, json)!,
        _ when json[0] is not ('"' or '{') && SqlNumber.TryParse(json, out SqlNumber number) => new Number(number),
        _ => ValueFit.Text(json) is { } text ? new Text(text) : new Opaque(json),
    };

    /// <summary>Gives a text the collation by which it is compared. Other values stay as they are.</summary>
    public SqlValue In(TextCollation? collation) => this is Text text ? text with { Collation = collation } : this;

    /// <summary>NOW() of an event, in UTC.</summary>
    public static SqlValue At(long unixMilliseconds) => Moment.Read(OfDates, JsonText.Of(DateTimeOffset
        .FromUnixTimeMilliseconds(unixMilliseconds).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)))!;

    /// <summary>The same for an expression whose result is stored. Operators know only exact numbers as the database
    /// does: it compares texts by their collation, and calculates with binary numbers.</summary>
    public static SqlValue Exact(ColumnType type, string json) => type switch
    {
        _ when json is JsonText.Null => Nothing,
        { IsInteger: true } or { Name: "DECIMAL" or "BIT" } => Of(type, json),
        _ => new Opaque(json),
    };

    /// <summary>What a comparison or a condition comes to; null is neither.</summary>
    public static SqlValue Of(bool? truth) => truth switch
    {
        null => Nothing,
        true => True,
        false => False,
    };

    /// <summary>NULL.</summary>
    public sealed record Null : SqlValue
    {
        public override string Json => JsonText.Null;
    }

    /// <summary>A number.</summary>
    public sealed record Number(SqlNumber Value) : SqlValue
    {
        public override string Json => $"{Value}";
    }

    /// <summary>A text.</summary>
    public sealed record Text(string Value) : SqlValue
    {
        /// <summary>That of its column; null for a literal, which takes that of the other side.</summary>
        public TextCollation? Collation { get; init; }

        public override string Json => JsonText.Of(Value);
    }

    /// <summary>What no operator understands, such as bytes. All that an expression can say is that it is there.
    /// </summary>
    public sealed record Opaque(string Value) : SqlValue
    {
        public override string Json => Value;
    }

    /// <summary>A date or a time.</summary>
    /// <param name="Type">What others have to be before they can be compared with it.</param>
    /// <param name="Order">Its digits, which have the order of moments.</param>
    /// <param name="Json">The value.</param>
    public sealed record Moment(ColumnType Type, SqlNumber Order, string Json) : SqlValue
    {
        public override string Json { get; } = Json;

        /// <returns>Null for what is none.</returns>
        public static Moment? Read(ColumnType type, string json)
        {
            if (ValueFit.Fit(type, json) is not { } fitted)
            {
                return null;
            }

            string text = JsonText.Read(fitted);
            string digits = string.Concat(text.Where(letter => letter is '.' || char.IsAsciiDigit(letter)));
            _ = SqlNumber.TryParse($"{(text[0] is '-' ? "-" : "")}{digits}", out SqlNumber order);
            return new Moment(type, order, fitted);
        }
    }
}
