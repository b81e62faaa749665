using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Schemas.Lattice;

namespace ActorOrchestrator.MySql.Schemas.Servers;

/// <summary>What a table of a server is to become. Changes are made here one by one, and <see cref="AlterText"/> says
/// the difference in one statement: parts that are only valid together stay together, and what is done is left out.
/// </summary>
/// <param name="before">As the server shows it.</param>
/// <param name="dialect">Of the server.</param>
/// <param name="shards">Null if it has no such columns.</param>
/// <param name="source">The table that it mirrors, before the changes; null for none.</param>
internal sealed class TableDraft(
    TableSchema before, ServerDialect dialect, ShardKeys? shards = null, TableSchema? source = null)
{
    private readonly Dictionary<string, ColumnSchema> _origins =
        before.Columns.ToDictionary(column => column.Name, StringComparer.Ordinal);

    private readonly HashSet<string> _defined = new(StringComparer.Ordinal);
    private readonly HashSet<string> _moved = new(StringComparer.Ordinal);

    private readonly ForeignKeyDraft _keys = new(before.ForeignKeys, source?.ForeignKeys ?? []);
    private readonly IndexDraft? _indexes = source is null ? null : new(shards?.Strip(before) ?? before, source);

    /// <summary>Its unique keys are without <see cref="Shards"/>, as the statements of shards know them.</summary>
    public TableSchema Before { get; } = shards?.Strip(before) ?? before;

    public TableSchema After { get; private set; } = shards?.Strip(before) ?? before;

    public ServerDialect Dialect => dialect;

    public ShardKeys Shards => shards ?? ShardKeys.None;

    public IReadOnlyList<ForeignKey> DroppedKeys => _keys.Dropped;

    public IReadOnlyList<ForeignKey> AddedKeys => _keys.Added;

    /// <summary>The clause that changes partitions; null for none.</summary>
    public string? Partitions { get; private set; }

    /// <summary>The column whose values one of <see cref="After"/> has; null for a new one.</summary>
    public ColumnSchema? OriginOf(string column) => _origins.GetValueOrDefault(column);

    /// <summary>Whether a column of <see cref="Before"/> was given a place.</summary>
    public bool IsMoved(ColumnSchema origin) => _moved.Contains(origin.Name);

    /// <summary>Whether a column of <see cref="After"/> was added, modified or renamed.</summary>
    public bool IsDefined(string column) => _defined.Contains(column);

    /// <summary>Makes one change of an ALTER TABLE.</summary>
    /// <exception cref="DdlException">It does not fit the table.</exception>
    public void Apply(DdlStatement written)
    {
        switch (dialect.Of(written))
        {
            case ChangePartitions change when Before.Details.Partitions is not null
                || change.What is PartitionChange.Define:
                Partitions = change.Clause;
                break;
            case ChangePartitions { RemovesRows: true } change:
                throw change.Refusal();
            case AddForeignKey add:
                _keys.Add([add.Key], isNeeded: _ => true);
                break;
            case DropForeignKey drop:
                _keys.Drop(drop);
                break;
            case AddIndex add when _indexes is not null:
                After = _indexes.Add(After, add);
                break;
            case DropIndex drop when _indexes is not null:
                After = _indexes.Drop(After, drop);
                break;
            case RenameIndex rename when _indexes is not null:
                After = _indexes.Rename(After, rename);
                break;
            case AddColumn add when After.Column(add.Column) is { } there:
                AddAgain(add, there);
                break;
            case MoveColumn move when !_defined.Contains(move.Column):
                break;
            case { } statement:
                TableSchema after = statement.Apply(After)!;
                Follow(statement);
                After = after;
                break;
        }
    }

    /// <summary>Call it after the last change: see <see cref="IndexDraft.WithStandIns"/>.</summary>
    public void Complete()
    {
        IEnumerable<ForeignKey> kept = After.ForeignKeys.ExceptBy(
            DroppedKeys.Select(key => key.Name), key => key.Name, StringComparer.Ordinal);
        IEnumerable<ForeignKey> added = AddedKeys.Where(key => Shards.AreIn(key) || Before.Indexes.Any(key.IsServedBy));
        if (_indexes is not null || AddedKeys.Any(Shards.AreIn))
        {
            After = IndexDraft.WithStandIns(After, kept.Concat(added), Before);
        }
    }

    /// <summary>Makes room for the rows of another table. Nothing is taken away: a person may have made this one.
    /// </summary>
    /// <exception cref="DdlException">It cannot hold them.</exception>
    public void Hold(TableSchema written)
    {
        TableSchema other = dialect.Of(written);
        if (before.Indexes.FirstOrDefault(index => index.IsUnique && !IsKept(index, other)) is { } key)
        {
            throw Misfit($"the table has {key}, but the source's table allows duplicates there.");
        }

        foreach (ColumnSchema column in other.Columns)
        {
            After = After.Column(column.Name) is { } there
                ? After.Replace(there, Widened(there, column))
                : After.Add(column);
        }

        After = TableMerge.WithDefaults(Shards.AddTo(After), [Before, Shards.AddTo(other)]);

        // The other keys change no row, and can wait for the cut-over.
        _keys.Add(other.ForeignKeys, isNeeded: key => key.Cascades);
    }

    /// <summary>Whether a table has a key that is at least as strict, or the index depends on more than its columns.
    /// </summary>
    private static bool IsKept(IndexSchema index, TableSchema table) =>
        index.Columns.Any(part => table.Column(part.Name) is null)
        || table.Indexes.Any(own => own.IsUnique && own.Columns.All(part => index.Columns.Any(
            same => same.Name.Is(part.Name) && (same.Length is 0 || (part.Length > 0 && same.Length >= part.Length)))));

    /// <summary>Expressions are not compared: servers rewrite them.</summary>
    private static ColumnSchema Widened(ColumnSchema there, ColumnSchema wanted)
    {
        // Another collation loses no value. If it takes two keys for one, the row is refused.
        (Charset has, Charset needs) = (there.Type.Charset, wanted.Type.Charset);
        bool isEnough = wanted.Type.IsText && (has.Name.Is(needs.Name) || has.Name is "utf8mb4");
        var sides = new Sides { Subject = ("Column", there.Name) };
        ColumnType recoded = wanted.Type.IsText && !isEnough ? there.Type with { Charset = needs } : there.Type;
        ColumnType type = TypeRoom.Holds(there.Type, wanted.Type) ? there.Type
            : there.Type.IsText && !there.Type.Name.Is(wanted.Type.Name) && TypeRoom.Holds(recoded, wanted.Type)
                ? recoded
            : TypeMerge.Merge(sides, there.Type, wanted.Type with { Charset = isEnough ? has : needs });
        static string KindOf(ColumnSchema column) => column.Generated is null ? "not generated" : "generated";
        _ = sides.Same("", KindOf(there), KindOf(wanted));
        return sides.Conflict is { } conflict
            ? throw Misfit($"it exists with a different definition. {conflict}")
            : there with
            {
                Type = type.Equals(there.Type) ? there.Type : type with { Width = 0 },
                IsNullable = there.IsNullable || wanted.IsNullable,
                Default = there.Default ?? (there.IsAutoIncrement ? null : wanted.Default),
            };
    }

    private static DdlException Misfit(string reason) => new("AO-DDL-5205", reason);

    private void AddAgain(AddColumn add, ColumnSchema there)
    {
        ColumnSchema wanted = add.Definition.Column with { Type = add.Definition.Column.Type.In(After.Charset) };

        // Servers show defaults rounded, in their time zone, or with ? for letters: those cannot be compared.
        if ((there.Default, wanted.Default) is ({ IsExpression: false } has, { IsExpression: false } needs)
            && has != needs.For(there.Type) && there.Type.Name is not ("TIMESTAMP" or "FLOAT")
            && !has.Text.Contains('?', StringComparison.Ordinal))
        {
            throw Misfit($"the column {Quoted.Write(there.Spelled)} exists with the default {has}.");
        }

        After = add.Definition.Keys().Aggregate(
            After.Replace(there, Widened(there, wanted)), (table, key) => new AddIndex(add.Table, key).Apply(table)!);
    }

    private void Follow(DdlStatement statement)
    {
        (string from, string? to) = statement switch
        {
            AddColumn add => ("", add.Column),
            DropColumn drop => (drop.Column, null),
            RenameColumn rename => (rename.Column, rename.To),
            ModifyColumn change => (change.Column, change.Definition.Column.Name),
            _ => ("", null),
        };
        if (_origins.Remove(from, out ColumnSchema? origin) && to is not null)
        {
            _origins[to] = origin;
        }

        _ = to is not null && _defined.Add(to);
        _ = statement is MoveColumn move && OriginOf(move.Column) is { } moved && _moved.Add(moved.Name);
    }
}
