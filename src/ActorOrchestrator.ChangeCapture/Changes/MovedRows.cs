using ActorOrchestrator.ChangeCapture.Files;
using static ActorOrchestrator.ChangeCapture.Changes.TableStep;

namespace ActorOrchestrator.ChangeCapture.Changes;

/// <summary>What a feed does about the rows that one statement moves without row events. Pure.</summary>
/// <remarks>Rows that leave are repaired by a truncate message, and rows that come or change by a snapshot, where the
/// file allows those. All else is a <see cref="Gap"/>, so no step on a table of the feed goes unanswered.</remarks>
internal sealed class MovedRows
{
    private readonly FeedSpec _spec;
    private readonly Func<QualifiedName, bool> _wasEmpty;
    private readonly List<(Gap Gap, string By)> _gaps = [];

    /// <param name="wasEmpty">Whether a name is known to have had no rows before the statement.</param>
    /// <exception cref="FeedException">AO-CAP-8205: rows of an excluded table would be sent.</exception>
    public MovedRows(FeedSpec spec, ImmutableArray<TableStep> steps, Func<QualifiedName, bool> wasEmpty)
    {
        (_spec, _wasEmpty) = (spec, wasEmpty);
        foreach (TableStep step in steps)
        {
            switch (step)
            {
                case Dropped { Table.Table: "" }:
                    Leave(step.Table, "DROP DATABASE", isAll: false);
                    break;
                case Dropped:
                    Leave(step.Table, "DROP TABLE", isAll: true);
                    break;
                case Emptied emptied:
                    Leave(step.Table, emptied.By, isAll: true);
                    break;
                case RowsLeft left:
                    Leave(step.Table, left.By, isAll: false);
                    break;
                case Copied copied when steps.Any(other => other is RowsCame && other.Table == copied.Table):
                    WithholdingCheck.RequireNotExcluded(spec, copied.From, copied.Table);
                    break;
                case RowsCame came:
                    Come(step.Table, came.By);
                    break;
                case Rewritten rewritten:
                    Rewrite(step.Table, rewritten.By);
                    break;
                default:
                    break;
            }
        }

        Rename(steps.OfType<Renamed>());
    }

    /// <summary>The tables whose consumers are told to forget all rows.</summary>
    public List<QualifiedName> Truncates { get; } = [];

    public HashSet<QualifiedName> Snapshots { get; } = [];

    /// <summary>The tables that may have got rows.</summary>
    public List<QualifiedName> Filled { get; } = [];

    /// <exception cref="FeedException">AO-CAP-8119: a step is neither repaired nor accepted.</exception>
    public void RequireNoGap()
    {
        if (_gaps is [])
        {
            return;
        }

        IEnumerable<string> problems = _gaps.GroupBy(one => (one.Gap.Kind, one.By), one => one.Gap)
            .Select(same => Describe(same.Key.Kind, same.Key.By, Gap.Names(same)));
        string repair = _spec.Debezium is null
            ? "With truncate: true (format debezium) and snapshot: initial, a feed repairs this by itself."
            : "A connector's feed repairs only a TRUNCATE, if skipped.operations lacks t.";
        throw Gap.Stop(
            _spec, [.. _gaps.Select(one => one.Gap).Distinct()], $"{string.Join(' ', problems)} {repair}");
    }

    private static string Describe(string kind, string by, string tables) => kind is GapKinds.Truncates
        ? $"The consumer would keep rows that were removed from {tables} by {by}."
        : $"The consumer would miss rows that were added to or changed in {tables} by {by}.";

    /// <summary>Only the outcome counts: a name that a table has within the statement never had its rows.</summary>
    private void Rename(IEnumerable<Renamed> renames)
    {
        List<(QualifiedName From, QualifiedName To)> moves = [];
        foreach (Renamed rename in renames)
        {
            int earlier = moves.FindIndex(move => move.To == rename.Table);
            if (earlier < 0)
            {
                moves.Add((rename.Table, rename.To));
            }
            else
            {
                moves[earlier] = (moves[earlier].From, rename.To);
            }
        }

        // An online schema change swaps a table with a copy that has the same rows as a rule, so users may accept it.
        // But a new unique key drops rows from the copy, and people reload tables under the same names.
        bool IsSwapped(QualifiedName table) =>
            moves.Exists(move => move.From == table && TableFilter.IsShadow(move.To))
            && moves.Exists(move => move.To == table && TableFilter.IsShadow(move.From));
        foreach ((QualifiedName from, QualifiedName to) in moves.Where(move => move.From != move.To))
        {
            WithholdingCheck.RequireNotExcluded(_spec, from, to);
            if (!IsSwapped(from))
            {
                Leave(from, "RENAME", isAll: true);
            }

            if (IsSwapped(to) && !_wasEmpty(to))
            {
                const string By = "a swap with a copy, as in an online schema change";
                Leave(to, By, isAll: false);
                Rewrite(to, By);
            }
            else if (!_wasEmpty(from))
            {
                Come(to, "RENAME");
            }
            else if (_spec.HasSnapshot && _spec.Filter.Passes(to))
            {
                // A table that was loaded with sql_log_bin = 0 only looks empty. The snapshot of a view sends nothing.
                Snapshots.Add(to);
            }
        }
    }

    private void Leave(QualifiedName table, string by, bool isAll)
    {
        // The deletes of an outbox are not events either.
        if (!_spec.Filter.Passes(table) || _spec.IsOutbox)
        {
            return;
        }

        // A TRUNCATE has its message in any case, as with Debezium.
        if (_wasEmpty(table) && !(by is "TRUNCATE" && _spec.SendsTruncates))
        {
            return;
        }

        // Debezium has no truncate for a DROP or a RENAME.
        bool canTruncate =
            _spec.SendsTruncates && table.Table is not "" && (_spec.Debezium is null || by is "TRUNCATE");
        if (isAll && canTruncate)
        {
            Truncates.Add(table);
            return;
        }

        // Sending the rest of a large table again takes long, so a gap that is accepted is not repaired.
        var gap = new Gap(table, GapKinds.Truncates);
        if (!gap.Stops(_spec))
        {
            return;
        }

        if (canTruncate && _spec.HasSnapshot)
        {
            Truncates.Add(table);
            Snapshots.Add(table);
        }
        else
        {
            _gaps.Add((gap, by));
        }
    }

    private void Rewrite(QualifiedName table, string by)
    {
        var gap = new Gap(table, GapKinds.UnloggedChanges);
        if (!_spec.Filter.Passes(table) || _spec.IsOutboxTable(table) || _wasEmpty(table) || !gap.Stops(_spec))
        {
            return;
        }

        // The consumers of a connector do not expect a snapshot that nobody has asked for.
        if (_spec.HasSnapshot && _spec.Debezium is null)
        {
            Snapshots.Add(table);
        }
        else
        {
            _gaps.Add((gap, by));
        }
    }

    private void Come(QualifiedName table, string by)
    {
        if (!_spec.Filter.Passes(table))
        {
            return;
        }

        Filled.Add(table);
        var gap = new Gap(table, GapKinds.UnloggedChanges);
        if (_spec.HasSnapshot)
        {
            Snapshots.Add(table);
        }
        else if (gap.Stops(_spec))
        {
            _gaps.Add((gap, by));
        }
    }
}
