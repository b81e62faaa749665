using ActorOrchestrator.MySql.Tables;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>The positions that a snapshot stores for a key. Pure.</summary>
/// <remarks>A place is <see cref="Form"/>, followed by the values of the key in hexadecimal.</remarks>
/// <param name="Order">The key.</param>
/// <param name="Definitions">The <see cref="ShapeColumn.Definition"/> of each of its columns.</param>
internal sealed record SnapshotKey(TableKey Order, ImmutableArray<string> Definitions)
{
    /// <summary>A place means nothing once the key is another one.</summary>
    public string Form =>
        string.Join(", ", Definitions.Zip(Order.Columns, (text, part) => text + (part.IsDescending ? " DESC" : "")));

    /// <summary>What to select for <see cref="PlaceOf"/>.</summary>
    public IEnumerable<string> Values => Order.Columns.Select(column => column.Select);

    /// <summary>A table that was begun in ascending order, as version 0.2 read all, is finished in it.</summary>
    public SnapshotKey Continuing(ImmutableArray<string> place)
    {
        SnapshotKey ascending = this with { Order = Order.Ascending() };
        return ascending.Has(place) ? ascending : this;
    }

    public bool Has(ImmutableArray<string> place) =>
        place.Length == Order.Columns.Length + 1 && place[0].Equals(Form, StringComparison.Ordinal);

    public ImmutableArray<string> PlaceOf(IEnumerable<ReadOnlyMemory<byte>?> values) =>
        [Form, .. values.Select(value => Convert.ToHexString(value.GetValueOrDefault().Span))];

    /// <param name="after">The place before the first row; the start if it is not one of this key.</param>
    /// <param name="until">The place of the last row; empty for the end.</param>
    public KeyScan Scan(ImmutableArray<string> after, ImmutableArray<string> until) =>
        new(Order, LiteralsOf(after)) { Until = LiteralsOf(until) };

    private static string LiteralOf(ScanColumn column, string hex) => column.Literal(Convert.FromHexString(hex))
        ?? throw new FeedException("AO-CAP-8304", $"The stored last key of {column.Sql} is not a number.");

    private ImmutableArray<string> LiteralsOf(ImmutableArray<string> place) =>
        Has(place) ? [.. Order.Columns.Zip(place.Skip(1), LiteralOf)] : [];
}
