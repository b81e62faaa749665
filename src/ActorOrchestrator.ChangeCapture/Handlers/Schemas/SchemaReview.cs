using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.ChangeCapture.Sources;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas.Ddl;

namespace ActorOrchestrator.ChangeCapture.Handlers;

/// <summary>Compares the types of a feed's routes with the present tables, and with the migrations in its backlog
/// (decision 0068). Pure.</summary>
/// <remarks>Invariant: a feed sends nothing past a statement on its tables that its review does not know. It starts
/// again from its checkpoint instead, with a new review.</remarks>
internal sealed class SchemaReview
{
    private const string GapCode = "AO-CAP-8130";

    private readonly FeedSpec _spec;
    private readonly ImmutableArray<Route> _routes;
    private readonly ImmutableArray<string> _actorLabels;
    private readonly ColumnEdits[] _backlog;
    private readonly HashSet<long> _known;
    private readonly HashSet<QualifiedName> _present;
    private readonly RenamedTables _renamed;
    private readonly ColumnReview[] _rules;
    private readonly ColumnHistory _history;

    /// <param name="spec">The feed.</param>
    /// <param name="routes">Of this version.</param>
    /// <param name="history">Null before the first review.</param>
    /// <param name="schema">From the checkpoint on.</param>
    /// <param name="actorLabels">See <see cref="ActorVersions"/>.</param>
    /// <exception cref="FeedException">AO-CAP-8132: the feed has to wait for a migration.</exception>
    public SchemaReview(
        FeedSpec spec, ImmutableArray<Route> routes, ColumnHistory? history, SchemaBacklog schema,
        ImmutableArray<string> actorLabels)
    {
        history ??= new ColumnHistory();
        (_spec, _routes, _actorLabels) = (spec, routes, actorLabels);
        _backlog = [.. schema.Statements.Select(ColumnEdits.Of)];
        _known = [.. schema.Statements.Select(statement => statement.Id)];
        _present = [.. schema.Tables.Select(table => table.Id)];

        TableRule[] sent = [.. history.Tables.Select(one => one.Rule).Concat(history.Renamed).Select(TableRule.Parse)];
        _renamed = new RenamedTables(
            _backlog, spec.Filter, name => Array.Exists(sent, rule => rule.IsOneTable && rule.Matches(name)));

        RequireNoPendingRename(history, schema.Tables);

        ColumnEdits[] news = _backlog[(Array.FindIndex(_backlog, one => one.Statement.Id == history.Statement) + 1)..];
        var columnRules = new ColumnRules(spec);
        ChangeTable[] tables = [.. schema.Tables.Select(table => AsSent(table, columnRules))];
        _rules =
        [
            .. routes.GroupBy(route => $"{route.Tables}", StringComparer.OrdinalIgnoreCase).Select(same =>
                new ColumnReview(
                    same.First().Tables, _renamed.FormerNamesOf(same.First().Tables), history,
                    news, tables, [.. same.Select(route => (route, OthersOf(route)))])),
        ];
        _history = new ColumnHistory
        {
            Statement = schema.Statements.LastOrDefault()?.Id,
            Tables = [.. _rules.Select(rule => rule.Result)],
            Renamed = [.. _renamed.OtherNames.Select(name => $"{TableRule.Of(name)}")],
            Snapshots = history.Snapshots + (Lacking.Any() ? 1 : 0),
        };
    }

    /// <summary>The feed with the former names of its renamed tables.</summary>
    public FeedSpec SpecOfSource => _spec.ForTypedRoutes(_history.Renamed);

    /// <summary>What the status and the log say of the review.</summary>
    public IEnumerable<Finding> Warnings
    {
        get
        {
            string[] gaps = [.. _rules.SelectMany(rule => rule.Gaps).Distinct(StringComparer.Ordinal)];
            if (gaps is not [])
            {
                string more = gaps.Length > Limits.Notes ? $" There are {gaps.Length - Limits.Notes} more." : "";
                yield return new Finding(
                    GapCode,
                    $"{string.Join(' ', gaps.Take(Limits.Notes))}{more} Run the migration that adds a member's "
                    + "column, name the column with [Column], or use a record without that member.");
            }

            if (!_spec.HasSnapshot && Lacking.Any())
            {
                string columns = string.Join(
                    ", ", Lacking.Take(Limits.Notes).Select(one => $"{TableRule.Of(one.Table)}.{one.Name}"));
                yield return new Finding(
                    "AO-CAP-8131",
                    $"The application lacks the existing values of {columns}. "
                    + $"Run `ao feed snapshot {_spec.Name} TABLE`.");
            }
        }
    }

    private IEnumerable<(QualifiedName Table, string Name)> Lacking =>
        _rules.SelectMany(rule => rule.Lacking).Distinct();

    /// <summary>Records the review, together with the snapshots that it relies on.</summary>
    /// <exception cref="FeedException">AO-CAP-8119: it needs a snapshot that the file does not allow, or rows may have
    /// left their actors.</exception>
    public StatusRecord ApplyTo(StatusRecord status)
    {
        Cursor cursor = status.Checkpoint;
        IEnumerable<QualifiedName> stale =
            _rules.SelectMany(rule => rule.Stale).Where(table => !SnapshotPlan.Awaits(status.Checkpoint, table));
        if (!_spec.HasSnapshot && Gap.In(_spec, stale, GapKinds.UnloggedChanges) is [_, ..] gaps)
        {
            throw Gap.Stop(
                _spec, gaps,
                $"A column of {Gap.Names(gaps)} has taken the name of another, whose values the application would "
                + $"keep. Run `ao feed snapshot {_spec.Name} TABLE`, and resume the feed.");
        }

        if (Gap.In(_spec, _rules.SelectMany(rule => rule.Rerouted), GapKinds.Truncates) is [_, ..] rerouted)
        {
            throw Gap.Stop(
                _spec, rerouted,
                $"A column of {Gap.Names(rerouted)} has taken the name of another. If it chooses the actor, the former "
                + "actors would keep their rows, so remove them there.",
                isFinal: false);
        }

        foreach (QualifiedName table in _spec.HasSnapshot ? Lacking.Select(one => one.Table).Distinct() : [])
        {
            cursor = SnapshotPlan.Awaits(cursor, table) ? cursor : SnapshotPlan.Queue(cursor, table);
        }

        // A snapshot can replace the backlog of a new table, but not the deletes in that of a renamed one.
        if (_backlog.SelectMany(edits => edits.Parts).OfType<RenameTable>().Any(one => _spec.Filter.Passes(one.To)))
        {
            cursor = cursor with { Snapshots = [.. cursor.Snapshots.Select(job => job with { JoinedAt = null })] };
        }

        return status with
        {
            Checkpoint = cursor,
            Columns = _history,
            Notes = status.Notes.RemoveAll(note => note.StartsWith(GapCode, StringComparison.Ordinal)),
        };
    }

    /// <returns>The first statement on the feed's tables that the review does not know; null for none.</returns>
    public LoggedDdl? FindNew(IEnumerable<LoggedDdl> statements) => statements.FirstOrDefault(statement =>
        !_known.Contains(statement.Id) && statement.Names.Any(name => name.Table is not ""
            && TableFilter.OriginalsOf(name).Prepend(name).Any(one => _spec.Filter.Passes(one) || _renamed.Has(one))));

    /// <summary>Keeps a statement from causing a review again, should the backlog not show it.</summary>
    public void Accept(long statement) => _known.Add(statement);

    /// <summary>Takes the pieces in their order.</summary>
    /// <exception cref="FeedException">The feed has to wait for a version that has a table's new name (AO-CAP-8132),
    /// or that takes a truncate (AO-CAP-8119).</exception>
    public Piece Admit(Piece piece)
    {
        piece = _renamed.Apply(piece);
        if (!piece.IsDdl)
        {
            return piece;
        }

        foreach (RenameTable rename in piece.Statements.SelectMany(one => one.Outline() ?? []).OfType<RenameTable>())
        {
            bool isGone = !_present.Contains(rename.Table) && !_spec.Filter.Passes(rename.To)
                && piece.Changes.Any(change => change.Kind is ChangeKind.Truncate && change.Table.Id == rename.Table);
            if (isGone && _routes.Any(route =>
                route is { TakesTruncates: false, Tables.IsOneTable: true } && route.Tables.Matches(rename.Table)))
            {
                throw new FeedException(
                    "AO-CAP-8132",
                    $"{TableRule.Of(rename.Table)} was renamed to {TableRule.Of(rename.To)}. The feed waits for a "
                    + "version that calls RemoveTable for the old name, and declares the new one if it needs the rows.",
                    isFinal: false);
            }
        }

        foreach (Change truncate in piece.Changes.Where(change => change.Kind is ChangeKind.Truncate))
        {
            RequireTaken(truncate.Table.Id);
        }

        return piece;
    }

    /// <returns>Null if the rows need none.</returns>
    public RowUpgrade? UpgradeOf(ChangeTable table, BinlogPosition position)
    {
        QualifiedName[] names = [.. _renamed.NamesOf(table.Id)];
        ColumnEdits[] statements = [.. _backlog.Where(edits => edits.Tables.Intersect(names).Any())];
        RoutedTables[] histories = [.. _history.Tables.Where(one => TableRule.Parse(one.Rule).Matches(table.Id))];
        FormerName[] former = [.. histories.SelectMany(one => one.Former)];
        ImmutableArray<AddedColumn> added = [.. histories.SelectMany(one => one.Added)];
        ImmutableArray<string> others =
        [
            .. _routes.Where(route => route.Tables.Matches(table.Id)).SelectMany(OthersOf).SelectMany(other => other)
                .Distinct(StringComparer.Ordinal),
        ];
        return statements is [] && former is [] && others.IsEmpty && added.IsEmpty
            ? null
            : new RowUpgrade(table, position, statements, former, others, added);
    }

    private static ChangeTable AsSent(ChangeTable table, ColumnRules rules)
    {
        ImmutableArray<ColumnNeed> needs = rules.NeedsOf(table);
        return table.Only([.. Enumerable.Range(0, needs.Length).Where(at => needs[at] is not ColumnNeed.Nothing)]);
    }

    /// <summary>A version that replaces a table with one that does not exist may be ahead of a rename. The deletes
    /// until then would be lost.</summary>
    private void RequireNoPendingRename(ColumnHistory history, ChangeTable[] present)
    {
        string[] before = [.. history.Tables.Select(one => one.Rule)];
        string? removed = before.Except(_routes.Select(route => $"{route.Tables}"), StringComparer.OrdinalIgnoreCase)
            .FirstOrDefault();
        TableRule? missing = _routes.Select(route => route.Tables).FirstOrDefault(rule =>
            rule.IsOneTable && !before.Contains($"{rule}", StringComparer.OrdinalIgnoreCase)
            && !Array.Exists(present, table => rule.Matches(table.Id))
            && !_backlog.Any(edits => edits.Statement.Names.Any(rule.Matches)));
        if (removed is not null && missing is not null)
        {
            throw new FeedException(
                "AO-CAP-8132",
                $"This version replaces {removed} with {missing}, which does not exist. The feed waits for the "
                + "migration that renames or creates it.",
                isFinal: false);
        }
    }

    /// <summary>The feed tries again, because the remedy is a version of the application.</summary>
    private void RequireTaken(QualifiedName truncated)
    {
        if (_routes.FirstOrDefault(route => route.Tables.Matches(truncated) && !route.TakesTruncates) is { } unaware
            && Gap.In(_spec, [truncated], GapKinds.Truncates) is [_] gaps)
        {
            throw Gap.Stop(
                _spec, gaps,
                $"Rows have left {Gap.Names(gaps)} without deletes, as by a TRUNCATE, and {unaware.Name} would keep "
                + "them. Only a handler with OnTruncateAsync can be told.",
                isFinal: false);
        }
    }

    private string[][] OthersOf(Route route) => ActorVersions.OthersOf(_spec.Name, route, _actorLabels);
}
