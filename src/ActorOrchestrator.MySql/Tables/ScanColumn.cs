using System.Globalization;
using System.Text;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.MySql.Tables;

/// <summary>A column of a <see cref="TableKey"/>: how to select its value, and how to compare with one. Pure.</summary>
/// <param name="Sql">Its quoted name.</param>
/// <param name="Family">The family of its type.</param>
/// <param name="CharsetName">The character set of a text.</param>
/// <param name="Members">At least the number of members of an ENUM or SET.</param>
internal sealed record ScanColumn(
    string Sql, ColumnFamily Family = ColumnFamily.Other, string CharsetName = "binary", int Members = 0)
{
    /// <summary>The combinations of so many members of a SET are few enough to list.</summary>
    private const int MaxListedMembers = 8;

    /// <summary>The bits of an integer that a DOUBLE holds.</summary>
    private const int ExactBits = 53;

    public bool IsDescending { get; init; }

    /// <summary>Whether the index has only the start of its values.</summary>
    public bool IsPrefix { get; init; }

    /// <summary>See <see cref="Charset.BreaksRanges"/>.</summary>
    public bool BreaksRanges { get; init; }

    /// <summary>All values that an ENUM or SET can have; null for other types, or if there are too many.</summary>
    public ImmutableArray<ulong>? Numbers { get; init; } = Family switch
    {
        // 0 is the invalid value of an ENUM.
        ColumnFamily.Enum => Below(Members + 1),
        ColumnFamily.Set when Members <= MaxListedMembers => Below(1 << Members),
        _ => null,
    };

    public bool IsLargeSet => Family is ColumnFamily.Set && Members > MaxListedMembers;

    /// <summary>Selects the value that the index sorts by, without loss: ENUM and SET as numbers.</summary>
    public string Select => Family switch
    {
        ColumnFamily.Enum or ColumnFamily.Set => Unsigned,
        ColumnFamily.Text => KeyText.Select(Sql, CharsetName),
        _ => new ColumnForm(Family).Select(Sql),
    };

    /// <summary>Servers sort a SET as an unsigned number, but compare it as a signed one or as a DOUBLE. No index
    /// serves this form, so conditions use it only for numbers that are too large for those.</summary>
    private string Unsigned => new ColumnForm(Family).SelectStored(Sql);

    /// <summary>The SQL for a value of <see cref="Select"/>. It was stored or typed, so it is not trusted.</summary>
    /// <returns>Null if it should be a number, and is not.</returns>
    public string? Literal(ReadOnlySpan<byte> value) => new ColumnForm(Family) switch
    {
        { IsCoded: true } or { IsReal: true } or { Family: ColumnFamily.Integer or ColumnFamily.Decimal } =>
            IsNumber(value) ? Encoding.ASCII.GetString(value) : null,
        { IsText: true } or { IsTemporal: true } => KeyText.Literal(value, CharsetName),
        _ => $"X'{Convert.ToHexString(value)}'",
    };

    public string EqualTo(string literal)
    {
        bool isLarge = Family is ColumnFamily.Set
            && ulong.TryParse(literal, CultureInfo.InvariantCulture, out ulong number) && IsLarge(number);
        return $"{(isLarge ? Unsigned : Sql)} = {literal}";
    }

    /// <summary>The condition for the values that the index has after a literal, or before it.</summary>
    public string Beyond(string literal, bool isLater)
    {
        if (NumbersBeyond(literal, isLater) is not { } numbers)
        {
            bool mayBeLarge = Family is ColumnFamily.Set && Members > ExactBits;
            return $"{(mayBeLarge ? Unsigned : Sql)} {(isLater != IsDescending ? '>' : '<')} {literal}";
        }

        // For ENUM and SET, servers use an index only to find equal values.
        string column = numbers.Any(IsLarge) ? Unsigned : Sql;
        return numbers is [] ? "FALSE" : $"{column} IN ({string.Join(", ", numbers)})";
    }

    /// <summary>Those values themselves, in ascending order; null without <see cref="Numbers"/>.</summary>
    public ulong[]? NumbersBeyond(string literal, bool isLater)
    {
        if (Numbers is not { } numbers || !ulong.TryParse(literal, CultureInfo.InvariantCulture, out ulong bound))
        {
            return null;
        }

        return [.. numbers.Where(number => isLater != IsDescending ? number > bound : number < bound)];
    }

    private static bool IsLarge(ulong number) => number >= 1UL << ExactBits;

    private static ImmutableArray<ulong> Below(int end) => [.. Enumerable.Range(0, end).Select(one => (ulong)one)];

    private static bool IsNumber(ReadOnlySpan<byte> value) => !value.ContainsAnyExceptInRange((byte)'+', (byte)'e')
        && double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out double number)
        && double.IsFinite(number);
}
