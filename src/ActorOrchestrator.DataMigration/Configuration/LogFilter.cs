using System.Text.RegularExpressions;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Says which events of a log are left out. One filter that leaves an event out is enough.</summary>
/// <param name="filters">Those that hold for the source.</param>
/// <param name="matching">By which rules.</param>
/// <exception cref="ArgumentException">A pattern cannot be read.</exception>
internal sealed partial class LogFilter(ImmutableArray<EventFilter> filters, Matching matching)
{
    private const string Comments = @"^(\s|/\*([^*]|\*+[^*/])*\*+/)*";

    private readonly ImmutableArray<Rule> _rules =
        [.. filters.Where(one => one.Action is not FilterAction.Error).Select(one => new Rule(one, matching))];

    private readonly ImmutableArray<Rule> _forbidding =
        [.. filters.Where(one => one.Action is FilterAction.Error).Select(one => new Rule(one, matching))];

    private readonly Dictionary<TableName, EventKinds> _rows = [];

    /// <summary>Whether any event can stop the task.</summary>
    public bool CanForbid => !_forbidding.IsEmpty;

    /// <summary>Whether a row is moved.</summary>
    /// <param name="table">Whose row it is.</param>
    /// <param name="kind">One kind.</param>
    public bool PassesRow(TableName table, EventKinds kind)
    {
        if (_rules.IsEmpty)
        {
            return true;
        }

        if (!_rows.TryGetValue(table, out EventKinds passing))
        {
            foreach (EventKinds each in new[] { EventKinds.Insert, EventKinds.Update, EventKinds.Delete })
            {
                passing |= Passes(table, each, "") ? each : EventKinds.None;
            }

            _rows[table] = passing;
        }

        return passing.HasFlag(kind);
    }

    /// <summary>Whether a statement is executed.</summary>
    /// <param name="table">What it is about; the table is empty for a schema.</param>
    /// <param name="kind">One kind.</param>
    /// <param name="sql">The statement.</param>
    public bool Passes(TableName table, EventKinds kind, string sql) =>
        !_rules.Any(rule => rule.Matches(table) && rule.LeavesOut(kind | IndexKind(sql), sql, isPart: false));

    /// <summary>Whether a part of an ALTER TABLE that <see cref="Passes"/> is executed.</summary>
    public bool PassesPart(TableName table, EventKinds part, string sql) =>
        !_rules.Any(rule => rule.NamesParts && rule.Matches(table)
            && rule.LeavesOut(part | EventKinds.AlterTable | IndexKind(sql), sql, isPart: true));

    /// <summary>Whether an event that passes stops the task.</summary>
    /// <param name="table">What it is about; the table is empty for a schema.</param>
    /// <param name="kinds">All that it is.</param>
    /// <param name="sql">The statement; empty for a row.</param>
    public bool Forbids(TableName table, EventKinds kinds, string sql) => _forbidding.Any(rule => rule.Matches(table)
        && rule.Names(kinds | (kinds.HasFlag(EventKinds.DropOtherKey) ? EventKinds.DropIndex : IndexKind(sql)), sql));

    /// <summary>Whether a statement is left out by its text alone: it may be one that nobody can parse.</summary>
    /// <param name="schema">In which it was typed.</param>
    /// <param name="sql">The statement.</param>
    public bool IsLeftOutUnread(string schema, string sql) =>
        _rules.Any(rule => rule.Matches(new TableName(schema, "")) && rule.LeavesOutUnread(sql));

    /// <summary>An expression for statements, which may be long: the time grows with their length, and no faster.
    /// </summary>
    /// <exception cref="ArgumentException">It cannot be read.</exception>
    /// <exception cref="NotSupportedException">It looks around, or back at a group.</exception>
    public static Regex Expression(string pattern) =>
        new(pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.NonBacktracking);

    [GeneratedRegex(
        Comments + @"((?<drop>DROP)|CREATE(\s+(OR|REPLACE|UNIQUE|FULLTEXT|SPATIAL))*)\s+INDEX\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex IndexStatement { get; }

    [GeneratedRegex(
        @"\b((?<what>REBUILD|SPLIT|EXCHANGE)\s+PARTITION\b|(?<what>ENGINE)\s*=)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, 10_000)]
    private static partial Regex UnparsedPart { get; }

    /// <summary>What only the text tells: no target gets these parts, so the parser does not name them.</summary>
    public static EventKinds UnparsedKinds(string alter) =>
        UnparsedPart.Match(alter).Groups["what"].Value.ToUpperInvariant() switch
        {
            "REBUILD" => EventKinds.RebuildTablePartition,
            "SPLIT" => EventKinds.SplitTablePartition,
            "EXCHANGE" => EventKinds.ExchangeTablePartition,
            "ENGINE" => EventKinds.ModifyStorageEngine,
            _ => EventKinds.None,
        };

    /// <summary>These two are parsed as ALTER TABLE, but filters can also name them apart.</summary>
    private static EventKinds IndexKind(string sql) =>
        IndexStatement.Match(sql) is not { Success: true } match ? EventKinds.None
        : match.Groups["drop"].Success ? EventKinds.DropIndex
        : EventKinds.CreateIndex;

    private sealed class Rule(EventFilter filter, Matching matching)
    {
        private readonly NamePattern _schema = new(filter.SchemaPattern, matching);
        private readonly NamePattern? _table =
            filter.TablePattern is "" ? null : new NamePattern(filter.TablePattern, matching);

        private readonly bool _isDo = filter.Action is FilterAction.Do;
        private readonly ImmutableArray<Regex> _texts = [.. filter.SqlPattern.Select(Expression)];
        private readonly EventKinds _kinds = EventWords.Read(filter.Events);

        public bool NamesParts => HasKind(EventKinds.Parts);

        public bool Matches(TableName table) => _schema.Matches(table.Schema)
            && (_table is null || (table.Table is not "" && _table.Matches(table.Table)));

        public bool Names(EventKinds kind, string sql) => HasKind(kind) || HasText(sql);

        public bool LeavesOut(EventKinds kind, string sql, bool isPart)
        {
            if (!_isDo)
            {
                return Names(kind, sql);
            }

            // A statement is taken for the sake of any part that it may have.
            EventKinds kinds = kind.HasFlag(EventKinds.AlterTable) && !isPart ? kind | EventKinds.Parts : kind;
            return matching is Matching.First ? !Names(kinds, sql) : !Takes(kinds, sql);
        }

        public bool LeavesOutUnread(string sql) =>
            _isDo ? matching is not Matching.First && !_texts.IsEmpty && !HasText(sql) : HasText(sql);

        /// <summary>Both lists have to name a statement, as far as they are there. Rows have no text.</summary>
        private bool Takes(EventKinds kind, string sql) => sql is ""
            ? HasKind(kind)
            : (_kinds is EventKinds.None || HasKind(kind)) && (_texts.IsEmpty || HasText(sql));

        private bool HasKind(EventKinds kind) => (_kinds & kind) is not EventKinds.None;

        private bool HasText(string sql) => sql is not "" && _texts.Any(text => text.IsMatch(sql));
    }
}
