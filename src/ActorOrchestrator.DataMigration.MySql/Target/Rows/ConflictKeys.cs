using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>Tells which changes of one table in one batch have to keep their order: those that share a number.
/// </summary>
/// <remarks>A number is a hash of the old or new value of a unique key. Values that the server takes for equal must get
/// equal numbers; the reverse only costs speed. So a column is left out of the hash, for the whole batch, as soon as
/// one of its values is unknown or cannot be compared here.</remarks>
internal sealed class ConflictKeys(TargetTable table, int seed)
{
    private const long Prime = 0x100000001b3;

    private readonly bool[][] _isLeftOut = [.. table.Keys.Select(key => new bool[key.Parts.Length])];
    private bool _isOrdered = table.Keys is not [{ IsIdentity: true }, ..];

    /// <summary>Whether all changes need one connection. InnoDB locks the neighbors of a reused value in a second
    /// unique index, so that connections would wait for each other.</summary>
    public bool IsPinned { get; private set; }

    /// <summary>The last change that the planner has pinned; -1 for none.</summary>
    public int LastPinned { get; set; } = -1;

    /// <summary>Looks at a change. All are surveyed before the first is asked for.</summary>
    public void Survey(RowShape shape, RowChange row)
    {
        bool isInsert = shape.Kind.KeyNames.IsEmpty;

        // In safe mode a stored row may have other unique values than the change says.
        _isOrdered |= shape.IsSafe && table.Keys.Length > 1;
        for (int key = 0; key < table.Keys.Length && !_isOrdered; key++)
        {
            if (!Touches(key, shape, row))
            {
                continue;
            }

            IsPinned |= key > 0 && !isInsert;
            ImmutableArray<KeyPart> parts = table.Keys[key].Parts;
            for (int at = 0; at < parts.Length; at++)
            {
                _isLeftOut[key][at] |= parts[at] is not { Column: { IsGenerated: false } column, Prefix: 0 }
                    || !IsKnown(shape.CellOf(column), row, isInsert);
            }
        }
    }

    /// <summary>Adds the numbers of a change.</summary>
    public void Collect(RowShape shape, RowChange row, List<long> numbers)
    {
        if (_isOrdered)
        {
            numbers.Add(seed);
            return;
        }

        for (int key = 0; key < table.Keys.Length; key++)
        {
            if (!Touches(key, shape, row))
            {
                continue;
            }

            long? old = shape.Kind.KeyNames.IsEmpty ? null : Hash(key, shape, row, isNew: false);
            if (old is not null)
            {
                numbers.Add(old.Value);
            }

            if (!shape.Kind.Names.IsEmpty && Hash(key, shape, row, isNew: true) is { } next && next != old)
            {
                numbers.Add(next);
            }
        }
    }

    private static bool IsKnown(Cell cell, RowChange row, bool isInsert) => (isInsert ? cell.New : cell.Old) >= 0
        && (cell.Old < 0 || IsComparable(cell.Column, row.Key[cell.Old]))
        && (cell.New < 0 || IsComparable(cell.Column, row.Values[cell.New]));

    private static bool IsComparable(TargetColumn column, string json) => column.Form switch
    {
        { IsText: true } => column.HasPlainCollation && !json.AsSpan().ContainsAnyExceptInRange(' ', '~')
            && !json.AsSpan().ContainsAny('\\', '{'),
        { IsTemporal: true } or { IsCoded: true } => true,
        { Family: var family } =>
            family is ColumnFamily.Integer or ColumnFamily.Decimal or ColumnFamily.Bytes or ColumnFamily.PaddedBytes,
    };

    private bool Touches(int key, RowShape shape, RowChange row)
    {
        if (key is 0 || shape.Kind.KeyNames.IsEmpty || shape.Kind.Names.IsEmpty)
        {
            return true;
        }

        foreach (KeyPart part in table.Keys[key].Parts)
        {
            if (part.Column is not { IsGenerated: false } column || shape.CellOf(column).IsChangedBy(row))
            {
                return true;
            }
        }

        return false;
    }

    /// <returns>Null for a key with a NULL, which any number of rows can have.</returns>
    private long? Hash(int key, RowShape shape, RowChange row, bool isNew)
    {
        long hash = unchecked((((seed + 1L) << 16) + key) * Prime);
        ImmutableArray<KeyPart> parts = table.Keys[key].Parts;
        for (int at = 0; at < parts.Length; at++)
        {
            if (_isLeftOut[key][at])
            {
                continue;
            }

            Cell cell = shape.CellOf(parts[at].Column!);
            string json = isNew && cell.New >= 0 ? row.Values[cell.New] : row.Key[cell.Old];
            if (json is JsonText.Null)
            {
                return null;
            }

            // Shards may have the same number or time with more or fewer zeros at its end.
            bool hasFraction = cell.Column.Form is { Family: ColumnFamily.Decimal } or { IsTemporal: true };
            foreach (char letter in hasFraction ? json.AsSpan().TrimEnd("\"0.: ") : json)
            {
                hash = char.IsAsciiLetterOrDigit(letter) ? unchecked((hash ^ (letter | ' ')) * Prime) : hash;
            }

            hash = unchecked(hash * Prime);
        }

        return hash;
    }
}
