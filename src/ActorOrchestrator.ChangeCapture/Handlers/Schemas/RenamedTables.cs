using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Sends the backlog of a renamed table under the name that the code declares, so that no delete is lost.
/// Pure; it follows one reading of the backlog.</summary>
internal sealed class RenamedTables
{
    private readonly List<Trail> _trails = [];
    private readonly TableFilter _declared;
    private readonly TableCache<ChangeTable, ChangeTable> _relabeled;

    /// <param name="backlog">In the order of the binlog.</param>
    /// <param name="declared">The tables of this version.</param>
    /// <param name="wasSent">Whether the application has had the rows of a table.</param>
    public RenamedTables(IReadOnlyList<ColumnEdits> backlog, TableFilter declared, Func<QualifiedName, bool> wasSent)
    {
        _declared = declared;
        _relabeled = new(Relabel);
        (long Id, DdlStatement Part)[] steps =
            [.. backlog.SelectMany(edits => edits.Parts.Select(part => (edits.Statement.Id, part)))];
        for (int at = 0; at < steps.Length; at++)
        {
            if (steps[at].Part is RenameTable rename && wasSent(rename.Table) && !Has(rename.Table)
                && FollowFrom(steps.AsSpan(at)) is { } trail)
            {
                _trails.Add(trail);
            }
        }
    }

    /// <summary>The names that have to be read besides the declared ones.</summary>
    public IEnumerable<QualifiedName> OtherNames =>
        _trails.SelectMany(trail => trail.Names).Where(name => !_declared.Passes(name)).Distinct();

    public bool Has(QualifiedName name) => _trails.Exists(trail => trail.Names.Contains(name));

    /// <summary>All names that a declared table has in the backlog.</summary>
    public IEnumerable<QualifiedName> NamesOf(QualifiedName table) =>
        _trails.Find(trail => trail.Names[^1] == table)?.Names ?? [table];

    /// <summary>The names that the table of a rule has had before, oldest first. None for a rule with wildcards.
    /// </summary>
    public QualifiedName[] FormerNamesOf(TableRule rule) =>
        [.. _trails.Find(trail => rule.IsOneTable && rule.Matches(trail.Names[^1]))?.Names[..^1] ?? []];

    public Piece Apply(Piece piece)
    {
        if (_trails is [])
        {
            return piece;
        }

        Trail[] renamed =
            [.. _trails.Where(trail => piece.Statements.Any(statement => trail.Statements.Contains(statement.Id)))];
        List<Change> changes = [];
        foreach (Change change in piece.Changes)
        {
            // The rename does not empty the table for the application.
            if (change.Kind is ChangeKind.Truncate && renamed.Any(trail => trail.Names.Contains(change.Table.Id)))
            {
                continue;
            }

            if (_trails.Exists(trail => trail.IsFormerlyAt(change.Table.Id)))
            {
                ChangeTable table = _relabeled[change.Table];
                (ChangeRow? before, ChangeRow? after) = (In(table, change.Before), In(table, change.After));
                changes.Add(change with { Table = table, Before = before, After = after });
            }
            else if (_declared.Passes(change.Table.Id))
            {
                changes.Add(change);
            }
        }

        foreach (Trail trail in renamed)
        {
            trail.Passed += trail.Statements.Count(id => piece.Statements.Any(statement => statement.Id == id));
        }

        return piece with { Changes = changes };
    }

    private static ChangeRow? In(ChangeTable table, ChangeRow? row) => row is null ? null : new(row.Cells, table);

    /// <returns>Null unless the table gets a declared name, which no other table has had meanwhile.</returns>
    private Trail? FollowFrom(ReadOnlySpan<(long Id, DdlStatement Part)> steps)
    {
        var trail = new Trail([steps[0].Part.Table], []);
        HashSet<QualifiedName> takenByOthers = [];
        foreach ((long id, DdlStatement part) in steps)
        {
            if (part is RenameTable rename && rename.Table == trail.Names[^1])
            {
                if (takenByOthers.Contains(rename.To))
                {
                    break;
                }

                trail.Names.Add(rename.To);
                trail.Statements.Add(id);
            }
            else if (part is DropTable && part.Table == trail.Names[^1])
            {
                break;
            }
            else if (part is RenameTable or { Kind: DdlKind.CreateTable })
            {
                takenByOthers.Add((part as RenameTable)?.To ?? part.Table);
            }
        }

        // Renames after the last declared name are for a later version. Another declared name has its own route.
        int last = trail.Names.FindLastIndex(_declared.Passes);
        bool hasOneRoute = trail.Names.TrueForAll(name => !_declared.Passes(name) || name == trail.Names[last]);
        return last > 0 && hasOneRoute ? new Trail(trail.Names[..(last + 1)], trail.Statements[..last]) : null;
    }

    private ChangeTable Relabel(ChangeTable table)
    {
        QualifiedName name = _trails.Find(trail => trail.IsFormerlyAt(table.Id))!.Names[^1];
        return new ChangeTable(name.Schema, name.Table, table.Columns, table.Key) { Definitions = table.Definitions };
    }

    /// <param name="Names">The last is the declared one.</param>
    /// <param name="Statements">The ids of the renames between them.</param>
    private sealed record Trail(List<QualifiedName> Names, List<long> Statements)
    {
        public int Passed { get; set; }

        public bool IsFormerlyAt(QualifiedName name) => Names[Passed] == name && name != Names[^1];
    }
}
