namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>A column of a key.</summary>
/// <param name="Column">The column.</param>
/// <param name="IsDescending">As the index has it.</param>
/// <param name="IsPrefix">Whether the index has only the start of its values.</param>
internal sealed record KeyPart(ShapeColumn Column, bool IsDescending, bool IsPrefix)
{
    /// <summary>All values that an ENUM or SET can have in the snapshot; null for other types, or if they are too many.
    /// </summary>
    public ImmutableArray<ulong>? Numbers { get; init; } = Column.Numbers;
}

/// <summary>The order in which a snapshot reads a table, and conditions on it that its index serves. Pure.</summary>
/// <remarks>A place in that order is <see cref="Form"/>, followed by the values of the key in hexadecimal.</remarks>
internal sealed record SnapshotKey(string Index, ImmutableArray<KeyPart> Parts)
{
    private const string Never = "FALSE";

    /// <summary>A place means nothing once the key is another one.</summary>
    public string Form =>
        string.Join(", ", Parts.Select(part => part.Column.Definition + (part.IsDescending ? " DESC" : "")));

    /// <summary>What to select for <see cref="PlaceOf"/>.</summary>
    public IEnumerable<string> Values => Parts.Select(part => part.Column.Order);

    /// <summary>Whether the server has to sort, because the index does not have the whole values.</summary>
    public bool NeedsSort => Parts.Any(part => part.IsPrefix);

    /// <summary>A table that was begun in ascending order, as version 0.2 read all, is finished in it.</summary>
    public SnapshotKey Continuing(ImmutableArray<string> place)
    {
        SnapshotKey ascending = this with { Parts = [.. Parts.Select(part => part with { IsDescending = false })] };
        return ascending.Has(place) ? ascending : this;
    }

    /// <summary>The same order, but only up to the next value of a leading ENUM or SET. For a list that has most rows,
    /// MySQL scans the index from its start.</summary>
    /// <returns>Null if that would leave nothing out.</returns>
    public SnapshotKey? Narrowed(ImmutableArray<string> after)
    {
        if (Parts is not [{ Numbers: { } numbers } first, _, ..] || NeedsSort || !Has(after)
            || !ulong.TryParse(Literal(after, 0), null, out ulong bound))
        {
            return null;
        }

        IEnumerable<ulong> later = first.IsDescending
            ? numbers.Where(number => number < bound).OrderDescending()
            : numbers.Where(number => number > bound).Order();
        return later.Take(2).ToArray() is [var next, _]
            ? this with { Parts = Parts.SetItem(0, first with { Numbers = [next] }) }
            : null;
    }

    public bool Has(ImmutableArray<string> place) =>
        place.Length == Parts.Length + 1 && place[0].Equals(Form, StringComparison.Ordinal);

    public ImmutableArray<string> PlaceOf(IEnumerable<ReadOnlyMemory<byte>?> values) =>
        [Form, .. values.Select(value => Convert.ToHexString(value.GetValueOrDefault().Span))];

    /// <param name="after">The place before the first row; the start if it is not one of this key.</param>
    /// <param name="until">The place of the last row; empty for the end.</param>
    /// <returns>A WHERE clause after a blank, or nothing.</returns>
    public string Where(ImmutableArray<string> after, ImmutableArray<string> until)
    {
        List<string> bounds = [];
        if (Has(after))
        {
            bounds.Add(string.Join(" OR ", Beyond(after, isLater: true)));
        }

        if (Has(until))
        {
            bounds.Add(string.Join(" OR ", Beyond(until, isLater: false).Append(All(Same(until, Parts.Length)))));
        }

        return bounds is [] ? "" : $" WHERE ({string.Join(") AND (", bounds)})";
    }

    /// <summary>Without the first columns if they can have only one more value: MySQL would sort for such an ENUM.
    /// </summary>
    public string OrderBy(ImmutableArray<string> after)
    {
        bool IsLast(KeyPart part, int at) => at < Parts.Length - 1 && Has(after)
            && Compare(part, Literal(after, at), isGreater: !part.IsDescending) is Never;
        return string.Join(
            ", ", Parts.SkipWhile(IsLast).Select(part => part.Column.Name + (part.IsDescending ? " DESC" : "")));
    }

    private static string All(IEnumerable<string> conditions) => $"({string.Join(" AND ", conditions)})";

    /// <summary>Servers read a range of the index for this form, but not for (a, b) > (1, 2).</summary>
    private IEnumerable<string> Beyond(ImmutableArray<string> place, bool isLater) => Parts.Select((part, at) =>
        All(Same(place, at).Append(Compare(part, Literal(place, at), isGreater: isLater != part.IsDescending))));

    private IEnumerable<string> Same(ImmutableArray<string> place, int parts) =>
        Parts.Take(parts).Select((part, at) => $"{part.Column.Name} = {Literal(place, at)}");

    private string Literal(ImmutableArray<string> place, int at) =>
        Parts[at].Column.Literal(Convert.FromHexString(place[at + 1]));

    /// <summary>For ENUM and SET, servers use an index only to find equal values.</summary>
    private static string Compare(KeyPart part, string literal, bool isGreater)
    {
        if (part.Numbers is not { } numbers || !ulong.TryParse(literal, null, out ulong bound))
        {
            return $"{part.Column.Name} {(isGreater ? '>' : '<')} {literal}";
        }

        string list = string.Join(", ", numbers.Where(number => isGreater ? number > bound : number < bound));
        return list is "" ? Never : $"{part.Column.Name} IN ({list})";
    }
}
