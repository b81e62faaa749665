using ActorOrchestrator.DataMigration.Connectors;

namespace ActorOrchestrator.DataMigration.MySql.Target.Rows;

/// <summary>How the changes of one kind map to a table of the target. Worked out once for many rows.</summary>
internal sealed class RowShape
{
    private readonly Dictionary<TargetColumn, Slot> _slots = new(ReferenceEqualityComparer.Instance);
    private readonly bool _canUpsert;
    private ImmutableArray<Slot> _enums;

    /// <exception cref="RunnerException">The table lacks a column.</exception>
    public RowShape(RowKind kind, TargetTable table, bool isSafe)
    {
        (Kind, Table, IsSafe) = (kind, table, isSafe);
        StringComparer names = StringComparer.OrdinalIgnoreCase;
        if (kind.Names.Except(table.Columns.Select(column => column.Name), names).FirstOrDefault() is { } unknown)
        {
            throw RowErrors.NoColumn(kind, unknown);
        }

        Slot[] all =
        [
            .. table.Columns.Select(column => _slots[column] = new Slot(
                column, kind.KeyNames.IndexOf(column.Name, 0, names), kind.Names.IndexOf(column.Name, 0, names))),
        ];
        Assigned = Written = [.. all.Where(slot => slot.New >= 0 && !slot.Column.IsGenerated)];
        Key = table.Keys.FirstOrDefault(key => key.IsIdentity && key.Parts.All(part => SlotOf(part.Column!).Old >= 0));
        Compared = Key is not null
            ? [.. Key.Parts.Select(part => SlotOf(part.Column!))]
            : [.. all.Where(slot => slot.Old >= 0 && !slot.Column.IsGenerated)];
        if (Compared.IsEmpty && !kind.KeyNames.IsEmpty)
        {
            throw RowErrors.NoColumn(kind, kind.KeyNames[0]);
        }

        // Logs may leave generated columns out of an image that is whole otherwise.
        bool IsWhole(ImmutableArray<string> image) => kind.Definition is { } upstream
            && !upstream.Names.Except([.. image, .. upstream.GeneratedNames], names).Any();
        KeySlots = [.. table.Keys.Select(key => key.Parts.Select(SlotOf).ToArray())];
        HasWholeKey = IsWhole(kind.KeyNames);
        _canUpsert = Key is not null && IsWhole(kind.Names) && Compared.All(slot => slot.New >= 0)
            && !all.Any(slot => slot is { New: < 0, Column.IsRequired: true });
        IgnoresNotes = table.Columns.Any(column => column.IsGenerated) && Written.All(HasSourceType);
        _enums = [.. Written.Where(slot => slot.Column.HasErrorValue)];
        Into = IntoOf(Written);

        // A scan, which servers prefer in small tables, would wait for the rows of other connections.
        Searched = Key is { CanBeForced: true } ? $"{table.Sql} FORCE INDEX ({Quoted.Write(Key.Name)})" : table.Sql;
    }

    public RowKind Kind { get; }

    public TargetTable Table { get; }

    /// <summary>See <see cref="DownstreamBatch.IsSafeMode"/>.</summary>
    public bool IsSafe { get; }

    /// <summary>The key that finds the old row; null if the changes bring none of the table's keys.</summary>
    public UniqueKey? Key { get; }

    /// <summary>The columns that find the old row.</summary>
    public ImmutableArray<Slot> Compared { get; }

    /// <summary>The parts of each of the table's keys; null for one that the server computes.</summary>
    public Slot?[][] KeySlots { get; }

    /// <summary>The columns that get a value.</summary>
    public ImmutableArray<Slot> Written { get; private set; }

    /// <summary>Those of them that an update sets in the existing row.</summary>
    public ImmutableArray<Slot> Assigned { get; private set; }

    /// <summary>Whether changes bring all old values, so that any row that matches is as good as another.</summary>
    public bool HasWholeKey { get; }

    /// <summary>The SQL between INSERT and the first row.</summary>
    public string Into { get; private set; }

    /// <summary>The table as SQL, in a statement that looks for rows.</summary>
    public string Searched { get; }

    /// <summary>Whether a note of the server can only be about a value that it has computed and rounded itself.
    /// </summary>
    public bool IgnoresNotes { get; }

    public bool AffectsOthers => Table.HasSideEffects || Kind.Cascades;

    public Slot SlotOf(TargetColumn column) => _slots[column];

    /// <summary>A key part that the server computes may depend on any column.</summary>
    public bool IsInUniqueKey(Slot slot) => KeySlots.Any(key => key.Any(part => part is null || part == slot));

    /// <summary>The same for updates that set only some columns.</summary>
    public RowShape Writing(ImmutableArray<Slot> written, ImmutableArray<Slot> assigned)
    {
        var narrow = (RowShape)MemberwiseClone();
        (narrow.Written, narrow.Assigned, narrow.Into) = (written, assigned, IntoOf(written));
        narrow._enums = [.. _enums.Where(written.Contains)];
        return narrow;
    }

    /// <summary>How a change is written.</summary>
    /// <param name="row">The change.</param>
    /// <param name="isAlone">Whether an update gets a statement of its own.</param>
    public RowVerb VerbOf(BatchRow row, bool isAlone) => Kind switch
    {
        { GivesWay: true } => RowVerb.GiveWay,
        { KeyNames.IsEmpty: true } when IsSafe =>
            Table.HasSideEffects && Table.Keys.Length is 1 ? RowVerb.Upsert : RowVerb.Replace,
        { KeyNames.IsEmpty: true } => RowVerb.Insert,
        { Names.IsEmpty: true } => Key is null || AffectsOthers ? RowVerb.DeleteOne : RowVerb.Delete,
        _ when !_canUpsert => RowVerb.UpdateOne,
        _ when IsSafe => Table.Keys.Length > 1 || Kind.Cascades || MovesKey(row) ? RowVerb.Displace : RowVerb.Upsert,
        _ => isAlone || AffectsOthers || MovesKey(row) ? RowVerb.UpdateOne : RowVerb.Update,
    };

    /// <summary>How many ENUM columns get their error value.</summary>
    public int ErrorValues(BatchRow row)
    {
        int count = 0;
        foreach (Slot slot in _enums)
        {
            count += row.New[slot.New] is { Kind: CellKind.Text or CellKind.Encoded, Length: 0 } ? 1 : 0;
        }

        return count;
    }

    /// <summary>Whether the count that a server gives for an upsert tells if all these rows existed.</summary>
    /// <remarks>An unchanged row counts like a new one, and a second unique key can lead to another row.</remarks>
    public bool CanCountChanges(ReadOnlySpan<BatchRow> rows)
    {
        foreach (BatchRow row in rows)
        {
            if (!IsChanged(Assigned, row))
            {
                return false;
            }
        }

        return HasWholeKey && Table.Keys.Length is 1;
    }

    public bool MovesKey(BatchRow row) => IsChanged(Compared, row);

    /// <summary>Notes tell of times and trailing spaces that were cut off. Digits are checked before they are sent.
    /// </summary>
    private bool HasSourceType(Slot slot) =>
        Kind.Definition?.Schema.Column(Kind.Names[slot.New])?.Type is { } type && slot.Column is var column
        && type.Family == column.Form.Family
        && (type.Family is not ColumnFamily.Text || column.Form.Size >= type.Length
            || type.Name.Equals(column.Type, StringComparison.OrdinalIgnoreCase));

    private string IntoOf(ImmutableArray<Slot> slots) =>
        $" INTO {Table.Sql} ({string.Join(',', slots.Select(slot => slot.Column.Sql))}) VALUES ";

    private Slot? SlotOf(KeyPart part) => part.Column is { IsGenerated: false } column ? SlotOf(column) : null;

    private static bool IsChanged(ImmutableArray<Slot> slots, BatchRow row)
    {
        foreach (Slot slot in slots)
        {
            if (slot.IsChangedBy(row))
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>Where changes have the values of a column.</summary>
/// <param name="Column">Which.</param>
/// <param name="Old">The place among the old values; -1 for none.</param>
/// <param name="New">The place among the new values; -1 for none.</param>
internal readonly record struct Slot(TargetColumn Column, int Old, int New)
{
    public bool IsChangedBy(BatchRow row) => New >= 0 && (Old < 0 || !row.Old.HasAt(Old, row.New, New));
}

/// <summary>A change with its shape.</summary>
internal readonly record struct ShapedRow(RowShape Shape, BatchRow Row);

/// <summary>The same for all rows of a run.</summary>
internal readonly record struct ShapedRun(RowShape Shape, RowChange Change);

/// <summary>The statements that changes become.</summary>
internal enum RowVerb
{
    /// <summary>Many new rows; a key that is taken is an error.</summary>
    Insert,

    /// <summary>Many new rows, but for those whose key is taken.</summary>
    GiveWay,

    /// <summary>Many rows that exist and keep their key.</summary>
    Update,

    /// <summary>The same for a range that <see cref="KeyRanges"/> has found.</summary>
    UpdateRange,

    /// <summary>Many rows by their key.</summary>
    Delete,

    /// <summary>Safe mode: many new rows, in the place of those that have one of their keys.</summary>
    Replace,

    /// <summary>Safe mode: many rows that may exist.</summary>
    Upsert,

    /// <summary>An UPDATE for each row.</summary>
    UpdateOne,

    /// <summary>A DELETE for each row.</summary>
    DeleteOne,

    /// <summary>Safe mode, for each row: deletes the rows that have one of its new keys, then writes it.</summary>
    Displace,
}
