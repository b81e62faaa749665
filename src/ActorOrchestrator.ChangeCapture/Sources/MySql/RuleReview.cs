using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>Asks the server what the log cannot tell a <see cref="ColumnGuard"/>.</summary>
/// <remarks>A rule that is taken out while its column exists was meant to end. One whose column no longer exists was
/// probably rewritten for a rename that the feed has yet to read, and the rows before that rename still need it.
/// </remarks>
internal static class RuleReview
{
    /// <exception cref="FeedException">AO-CAP-8205: after a gap in the log, a rule matches nothing.</exception>
    public static async Task<Cursor> RunAsync(
        SqlSession server, FeedSpec spec, Cursor cursor, BinlogCheckpoint place, CancellationToken stop)
    {
        if (cursor.Lineage is not { } lineage)
        {
            return cursor;
        }

        ColumnMark[] former =
            [.. lineage.Marks.Where(mark => mark.Kind is MarkKind.Former && lineage.FormerUntil is null)];
        bool needsAllTables = lineage.HasGap || (lineage.HasNewRules && spec.Debezium is not null);
        bool isEdited = lineage.HasNewRules || (lineage.Seen.IsEmpty && !lineage.Rules.IsEmpty);
        if (former is [] && !lineage.HasGap && !isEdited)
        {
            return cursor;
        }

        TableRule[] rules = [.. former.Concat(lineage.Rules).Select(mark => TableRule.Parse(mark.Table))];
        List<ChangeTable> tables = [];
        foreach ((QualifiedName name, _) in await server.TablesAsync(
            name => spec.Filter.Passes(name) && (needsAllTables || rules.Any(rule => rule.Matches(name))), stop)
            .ConfigureAwait(false))
        {
            if (await TableShape.ReadAsync(server, name, stop).ConfigureAwait(false) is { } shape)
            {
                tables.Add(shape.Table);
            }
        }

        IEnumerable<Finding> unmatched = spec.Columns.SelectMany(rule => TableCheck.Misspelled(rule, [.. tables]))
            .Concat(spec.Debezium is { } connector ? WithholdingCheck.OfColumns(connector.Columns, tables) : []);
        if (lineage.HasGap && unmatched.FirstOrDefault() is { } lost)
        {
            throw new FeedException(lost.Code, $"The feed may have skipped a rename. {lost.Reason}");
        }

        List<TableStep> undone = await new DefinitionReader(server, spec.Filter).StatementsAsync(place, stop)
            .Where(ddl => !ddl.Head.MovesNothing).SelectMany(ddl => ddl.Steps().SelectMany(EarlierNames.Undo))
            .ToListAsync(stop).ConfigureAwait(false);
        var guard = new ColumnGuard(
            spec, lineage with { Marks = [.. lineage.Marks, .. EarlierNames.Find(spec, tables, undone)] });
        guard.Review(tables);
        lineage = guard.Lineage!;

        bool Exists(ColumnMark mark) => tables.Exists(table =>
            TableRule.Parse(mark.Table).Matches(table.Id) && (mark.Column is "" || table.IndexOf(mark.Column) >= 0));
        return cursor with
        {
            Lineage = lineage with
            {
                Marks = lineage.Marks.RemoveRange(former.Where(Exists)),
                FormerUntil = lineage.FormerUntil ?? LogPlaces.TextOf(
                    await LogPlaces.EndAsync(server, BinlogCheckpoint.Parse(cursor.Position!), stop)
                        .ConfigureAwait(false)),
                HasGap = false,
                HasNewRules = false,
            },
        };
    }
}
