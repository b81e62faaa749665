using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Mapping;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Gives the rows of one version of a table the present names of its columns, and what later migrations gave
/// the table's existing rows. All other names that a column has had become its aliases, so that older and newer code
/// can both map the rows. Pure.</summary>
internal sealed class RowUpgrade
{
    private readonly List<UpgradedColumn> _columns;

    // The earlier names of the columns, by index, oldest first.
    private readonly List<ColumnAlias> _aliases = [];

    /// <param name="old">The version.</param>
    /// <param name="position">Of a row of that version; null for the present.</param>
    /// <param name="statements">Those of the backlog on the table.</param>
    /// <param name="former">As of the end of the backlog.</param>
    /// <param name="otherVersions">See <see cref="ChangeTable.NamesOfOtherVersions"/>.</param>
    /// <param name="added">See <see cref="ChangeTable.Added"/>.</param>
    public RowUpgrade(
        ChangeTable old, BinlogPosition? position, IEnumerable<ColumnEdits> statements, FormerName[] former,
        ImmutableArray<string> otherVersions, ImmutableArray<AddedColumn> added)
    {
        _columns = [.. old.Columns.Select((column, at) => new UpgradedColumn(column, at))];
        foreach (ColumnEdits edits in statements)
        {
            if (edits.Statement.Position > position)
            {
                Follow(edits);
            }

            // Its rows are empty until they are backfilled, which also concerns the changes after it.
            foreach (AddColumn add in edits.Additions.Where(add => add.Definition.Column.Default is null))
            {
                MarkIfRequired(add.Definition.Column);
            }
        }

        ImmutableArray<ColumnAlias> aliases = AliasesWith(former);
        Table = new ChangeTable(old.Schema, old.Name, [.. _columns.Select(one => one.Column)], old.Key)
        {
            Conventions = old.Conventions,
            Definitions = old.Definitions.IsEmpty
                ? []
                : [.. _columns.Select(one => one.Added ?? old.Definitions[one.Source!.Value])],
            LaterRequired = [.. Enumerable.Range(0, _columns.Count).Where(at => _columns[at].BecomesRequired)],
            Aliases = aliases,
            LostNames = [.. former.Select(one => one.Name).Where(name => IsFree(name, aliases))],
            NamesOfOtherVersions = otherVersions,
            Added = added,
        };
    }

    public ChangeTable Table { get; }

    public Change Apply(Change change) =>
        change with { Table = Table, Before = Apply(change.Before), After = Apply(change.After) };

    /// <summary>What adding a column has given the rows of its table.</summary>
    /// <returns>Null if it depends on the row, the time or the session's time zone.</returns>
    public static Cell? ValueOfExistingRows(ColumnSchema added, LoggedDdl ddl)
    {
        ColumnKind kind = LoggedDefinition.ColumnOf(added).Kind;
        return added switch
        {
            { Generated: not null } or { IsAutoIncrement: true } => null,
            { IsNullable: true, Default: null } => default(Cell),
            { Default: { IsExpression: true, Text: DefaultValue.Now } } => TimeOf(ddl, kind, added.Type),
            _ => ValueOf(added.Default ?? added.StandardDefault(), kind),
        };
    }

    private static Cell? ValueOf(DefaultValue value, ColumnKind kind)
    {
        if (value.IsExpression || kind is ColumnKind.Timestamp or ColumnKind.Geometry or ColumnKind.Point)
        {
            return null;
        }

        try
        {
            byte[] bytes = value.IsBytes ? Convert.FromHexString(value.Text) : Encoding.UTF8.GetBytes(value.Text);
            return SqlValues.Parse(bytes, kind, CharacterSet.Utf8, hasNull: false);
        }
        catch (Exception unfit) when (unfit is FormatException or OverflowException)
        {
            // The mapping then reports the missing column.
            return null;
        }
    }

    private static Cell? TimeOf(LoggedDdl ddl, ColumnKind kind, ColumnType type)
    {
        TimeSpan? offset = kind is ColumnKind.Timestamp ? TimeSpan.Zero : ddl.UtcOffset;
        if (offset is null || kind is not (ColumnKind.Timestamp or ColumnKind.DateTime))
        {
            return null;
        }

        long ticks = ddl.Time.UtcTicks + offset.Value.Ticks;
        long precision = TimeSpan.TicksPerSecond / (long)Math.Pow(10, type.Decimals);
        return CellValues.Moment(kind, new DateTime(ticks - (ticks % precision), DateTimeKind.Unspecified));
    }

    private ChangeRow? Apply(ChangeRow? row)
    {
        if (row is null)
        {
            return null;
        }

        // Columns are only ever appended.
        Cell[] cells = row.Cells;
        IEnumerable<Cell> added = _columns.Skip(cells.Length).Select(one => one.Value);
        return new ChangeRow(cells.Length == _columns.Count ? cells : [.. cells, .. added], Table);
    }

    private void Follow(ColumnEdits edits)
    {
        (int At, string? Name)[] moves =
            [.. edits.Moves.Select(move => (At: IndexOf(move.Old), move.New)).Where(move => move.At >= 0)];
        foreach ((int at, string? name) in moves)
        {
            // A dropped column keeps its name as an alias, for the code that still reads it.
            _aliases.Add(new ColumnAlias(_columns[at].Column.Name, at));
            _columns[at] = _columns[at] with { Column = _columns[at].Column with { Name = name ?? "" } };
        }

        foreach (AddColumn add in edits.Additions)
        {
            _aliases.RemoveAll(alias => Names.AreAlike(alias.Name, add.Column));
            Add(add.Definition.Column, edits.Statement);
        }

        foreach (ModifyColumn change in edits.Parts.OfType<ModifyColumn>())
        {
            MarkIfRequired(change.Definition.Column);
        }
    }

    private ImmutableArray<ColumnAlias> AliasesWith(FormerName[] former)
    {
        // A row can also lack a rename that the history has: it is of another table of the rule, or an online schema
        // change has not swapped its copy in yet.
        IEnumerable<ColumnAlias> earlier = former.Where(one => one.Column is not null)
            .Select(one => new ColumnAlias(one.Name, IndexOfAlike(one.Column!)));
        IEnumerable<ColumnAlias> later = former.Where(one => one.Column is not null)
            .Select(one => new ColumnAlias(one.Column!, IndexOfAlike(one.Name)));
        return
        [
            .. Enumerable.Reverse(_aliases).Concat(earlier).Concat(later)
                .Where(alias => alias.Column >= 0 && IndexOfAlike(alias.Name) < 0)
                .DistinctBy(alias => Names.Normalize(alias.Name), StringComparer.Ordinal),
        ];
    }

    private bool IsFree(string name, ImmutableArray<ColumnAlias> aliases) =>
        IndexOfAlike(name) < 0 && !aliases.Any(alias => Names.AreAlike(alias.Name, name));

    private int IndexOfAlike(string name) => _columns.FindIndex(one => Names.AreAlike(one.Column.Name, name));

    private void Add(ColumnSchema definition, LoggedDdl ddl)
    {
        if (ValueOfExistingRows(definition, ddl) is { } value && IndexOf(definition.Name) < 0)
        {
            ChangeColumn column = LoggedDefinition.ColumnOf(definition);
            _columns.Add(new(column, Source: null) { Added = definition, Value = value });
        }
    }

    private void MarkIfRequired(ColumnSchema definition)
    {
        if (!definition.IsNullable && IndexOf(definition.Name) is >= 0 and var at)
        {
            _columns[at] = _columns[at] with { BecomesRequired = true };
        }
    }

    private int IndexOf(string name) =>
        _columns.FindIndex(one => one.Column.Name.Equals(name, StringComparison.OrdinalIgnoreCase));

    /// <param name="Column">As the mapping sees it.</param>
    /// <param name="Source">Its index in the old row; null if all rows have <see cref="Value"/>.</param>
    private sealed record UpgradedColumn(ChangeColumn Column, int? Source)
    {
        public ColumnSchema? Added { get; init; }

        public Cell Value { get; init; }

        public bool BecomesRequired { get; init; }
    }
}
