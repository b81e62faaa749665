using System.Text;
using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Sources.MySql;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Gives the rows of one version of a table what later migrations gave the table's existing rows, so that
/// code which was deployed with those migrations can map them. It only adds columns. Pure.</summary>
internal sealed class RowUpgrade
{
    private readonly List<UpgradedColumn> _columns;
    private readonly ChangeTable _table;

    /// <param name="first">A change of that version.</param>
    /// <param name="statements">Those of the backlog.</param>
    public RowUpgrade(Change first, IEnumerable<LoggedDdl> statements)
    {
        ChangeTable old = first.Table;
        var position = new BinlogPosition(first.Origin.File, first.Origin.Offset);
        _columns = [.. old.Columns.Select((column, at) => new UpgradedColumn(column, at))];
        foreach (LoggedDdl ddl in statements.Where(ddl => Alters(ddl, old.Id)))
        {
            foreach (DdlStatement part in ddl.Outline() ?? [])
            {
                if (ddl.Position > position)
                {
                    Follow(part, ddl);
                }

                // Its rows are empty until they are backfilled, which also concerns the changes after it.
                if (part is AddColumn { Definition.Column: { Default: null } added })
                {
                    MarkIfRequired(added);
                }
            }
        }

        _table = new ChangeTable(old.Schema, old.Name, [.. _columns.Select(one => one.Column)], old.Key)
        {
            Conventions = old.Conventions,
            Definitions = old.Definitions.IsEmpty
                ? []
                : [.. _columns.Select(one => one.Added ?? old.Definitions[one.Source!.Value])],
            LaterRequired = [.. Enumerable.Range(0, _columns.Count).Where(at => _columns[at].BecomesRequired)],
        };
    }

    public Change Apply(Change change) =>
        change with { Table = _table, Before = Apply(change.Before), After = Apply(change.After) };

    private static bool Alters(LoggedDdl ddl, QualifiedName table) =>
        ddl.Names is [var name, ..] && (name == table || TableFilter.OriginalsOf(name).Contains(table));

    /// <returns>Null if it depends on the row, the time or the session's time zone.</returns>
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

    private ChangeRow? Apply(ChangeRow? row) => row is null
        ? null
        : new ChangeRow([.. _columns.Select(one => one.Source is { } at ? row.Cells[at] : one.Value)], _table);

    private void Follow(DdlStatement part, LoggedDdl ddl)
    {
        switch (part)
        {
            case AddColumn { Definition.Column: { Generated: null, IsAutoIncrement: false } column }:
                Add(column, ddl);
                break;
            case RenameColumn rename:
                AddAlias(rename.Column, rename.To);
                break;
            case ModifyColumn { Definition.Column: var column } change:
                AddAlias(change.Column, column.Name);
                MarkIfRequired(column);
                break;
        }
    }

    private void Add(ColumnSchema definition, LoggedDdl ddl)
    {
        ChangeColumn column = LoggedDefinition.ColumnOf(definition);
        Cell? value = definition switch
        {
            { IsNullable: true, Default: null } => default(Cell),
            { Default: { IsExpression: true, Text: DefaultValue.Now } } => TimeOf(ddl, column.Kind, definition.Type),
            _ => ValueOf(definition.Default ?? definition.StandardDefault(), column.Kind),
        };
        if (value is not null && IndexOf(definition.Name) < 0)
        {
            _columns.Add(new(column, Source: null) { Added = definition, Value = value.Value });
        }
    }

    private void AddAlias(string old, string name)
    {
        if (IndexOf(old) is >= 0 and var at && IndexOf(name) < 0)
        {
            _columns.Add(_columns[at] with { Column = _columns[at].Column with { Name = name } });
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
