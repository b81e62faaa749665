using System.Globalization;

namespace ActorOrchestrator.MySql.Schemas.Values;

/// <summary>Makes values elements of an ENUM or a SET, which come by name or by number. Null is what does not fit.
/// </summary>
internal static class ListFit
{
    /// <summary>What an ENUM has that was given something else without strict mode; its number is 0.</summary>
    private const string Error = "\"\"";

    public static string? Element(string json, ColumnType type)
    {
        string? text = ValueFit.Text(json)?.TrimEnd(' ');
        if (json[0] is '"' or '{' && Find(type, text) is { } found)
        {
            return json.Length == found.Length + 2 && found.Equals(text, StringComparison.Ordinal)
                ? json
                : JsonText.Of(found);
        }

        return text is "" ? Error
            : !TryNumber(text, out ulong number) || number > (ulong)type.Elements.Length ? null
            : number > 0 ? JsonText.Of(type.Elements[(int)number - 1])
            : type.Elements.IndexOf("") >= 0 ? null
            : Error;
    }

    public static string? Elements(string json, ColumnType type)
    {
        string? text = ValueFit.Text(json)?.TrimEnd(' ');
        if (json[0] is '"' or '{' && text is not null)
        {
            string?[] found = text is "" ? [] : [.. text.Split(',').Select(name => Find(type, name))];
            if (!found.Contains(null))
            {
                return JsonText.Of(string.Join(',', type.Elements.Where(found.Contains)));
            }
        }

        return TryNumber(text, out ulong bits) && (type.Elements.Length > 63 || bits >> type.Elements.Length is 0)
            ? JsonText.Of(string.Join(',', type.Elements.Where((_, at) => (bits >> at & 1) is 1)))
            : null;
    }

    /// <summary>What an element or a set of them is stored by: a place that begins with 1, or a bit for each.
    /// </summary>
    public static ulong NumberOf(ColumnType type, string text) => type.Name is "ENUM"
        ? (ulong)type.Elements.IndexOf(text) + 1
        : text.Split(',', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(0UL, (bits, one) => bits | 1UL << type.Elements.IndexOf(one));

    /// <summary>The element of a name. Where 'a' and 'A' are different, both can be elements.</summary>
    private static string? Find(ColumnType type, string? text) =>
        type.Elements.FirstOrDefault(one => one.Equals(text, StringComparison.Ordinal))
        ?? (KnowsCapitals(type.Charset)
            ? null
            : type.Elements.FirstOrDefault(one => one.Equals(text, StringComparison.OrdinalIgnoreCase)));

    private static bool KnowsCapitals(Charset charset) => charset.Name is "binary"
        || charset.Collation.EndsWith("_bin", StringComparison.Ordinal)
        || charset.Collation.EndsWith("_cs", StringComparison.Ordinal);

    private static bool TryNumber(string? text, out ulong number) =>
        ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out number);
}
