using ActorOrchestrator.ChangeCapture.Changes;
using ActorOrchestrator.ChangeCapture.Definitions;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Sources.MySql;

/// <summary>What is known of the feed's tables at the place that a log has come to. Pure.</summary>
internal sealed class LogTables
{
    private readonly FeedSpec _spec;
    private readonly DefinitionTracker _tracker;
    private readonly ColumnRules _rules;
    private readonly TableCache<TableMap, Entry?> _maps;

    // Asking the server again for one of these is of no use before the binlog has shown a statement on the table.
    private readonly Dictionary<QualifiedName, Answer> _asked = [];

    public LogTables(FeedSpec spec, TableDefinitions? definitions, DefinitionTracker tracker)
    {
        (_spec, _tracker, _rules, Definitions) = (spec, tracker, new ColumnRules(spec), definitions);
        _maps = new(map => spec.Filter.Passes(NameOf(map)) ? new Entry() : null);
    }

    /// <summary>Null until they are read.</summary>
    public TableDefinitions? Definitions { get; set; }

    /// <summary>The last statement that was followed.</summary>
    public LoggedDdl? Followed { get; private set; }

    /// <summary>Whether a statement has made a table unknown since the server was last asked.</summary>
    public bool HasForgotten { get; private set; }

    public static QualifiedName NameOf(TableMap map) => new(map.Schema, map.Name);

    public static FeedException Inexact(FeedSpec spec, Gap[] gaps) => Gap.Stop(
        spec, gaps,
        $"Changes of {Gap.Names(gaps)} may be sent with other values, because the table's definition at that position "
        + "is unknown. The binlog has names and types, but defaults, BOOLEAN and UUID would be as the table has them "
        + "now. If the account lacks SELECT on the table, grant it. Otherwise start after the table's last DDL, with "
        + "a snapshot.");

    public bool Wants(TableMap map) => _maps[map] is not null;

    /// <summary>Whether the server has to be asked before the rows of a map can be read.</summary>
    public bool Lacks(TableMap map) => IsUnknown(map) && !_asked.ContainsKey(NameOf(map));

    /// <summary>Whether nothing tells the names of its columns, although the server was asked.</summary>
    public bool IsUndecodable(TableMap map) => IsUnknown(map) && !LoggedDefinition.HasNames(map) && !IsSequence(map);

    /// <summary>Whether the binlog names its columns, but the feed needs more and the server could not tell.</summary>
    public bool IsInexact(TableMap map) => IsUnknown(map) && LoggedDefinition.HasNames(map) && !IsSequence(map);

    /// <summary>For an unknown table: whether the server has already executed a later statement on it.</summary>
    public bool IsChangedLater(QualifiedName table) => _asked.GetValueOrDefault(table) is { IsChangedLater: true };

    /// <param name="found">What the server has said.</param>
    /// <param name="asked">The table that it was asked for; null if it was for all.</param>
    public void Learn(FoundDefinitions found, QualifiedName? asked)
    {
        (Definitions, HasForgotten) = (found.Known, false);
        IEnumerable<QualifiedName> unknown =
            found.Known.Tables.Keys.Where(table => !found.Known.Knows(table) && _spec.Filter.Passes(table));
        foreach (QualifiedName table in asked is { } name ? unknown.Append(name) : unknown)
        {
            _asked[table] = new(
                found.Present.Has(table), found.Present[table],
                found.ChangedLater.Overlaps([table, table with { Table = "" }]));
        }
    }

    public void Follow(LoggedDdl ddl)
    {
        Followed = ddl;
        if (Definitions is null)
        {
            return;
        }

        Definitions = _tracker.After(Definitions, ddl);
        foreach (QualifiedName name in ddl.Names)
        {
            _asked.Remove(name);
            HasForgotten |= Definitions.Has(name) && !Definitions.Knows(name);
        }
    }

    /// <summary>For a table whose rows are sent. It lacks an entry if it was created with sql_log_bin = 0, or the
    /// account cannot see it, and its DROP would then pass for that of a table which does not exist.</summary>
    public void NoteExisting(QualifiedName table)
    {
        if (Definitions?.Has(table) is false)
        {
            Definitions = Definitions.WithUnknown(table);
        }
    }

    /// <returns>Null unless the feed has the table, and all that it needs to read these rows.</returns>
    public LogTable? Known(TableMap map) => IsUnknown(map) ? null : Of(map);

    /// <param name="map">Of rows that are not undecodable.</param>
    /// <returns>Null for a table that the feed leaves out, and for a sequence.</returns>
    /// <exception cref="FeedException">AO-CAP-8119: the rows need a definition that is unknown.</exception>
    public LogTable? Of(TableMap map)
    {
        Entry? entry = _maps[map];
        if (entry is null || IsCurrent(entry))
        {
            return entry?.Table;
        }

        TableSchema? definition = FittingDefinition(map);
        if (definition is null && IsSequence(map))
        {
            return null;
        }

        if (entry.Table is null || !ReferenceEquals(entry.Definition, definition))
        {
            entry.Table = new LogTable(map, definition ?? Substitute(map), _rules, _spec.NeedsDefinitions);
        }

        NoteExisting(NameOf(map));
        (entry.Definition, entry.At) = (definition, Definitions);
        return entry.Table;
    }

    /// <summary>A statement can change a default or a name and leave the map as it was.</summary>
    private bool IsCurrent(Entry entry) => entry.Table is not null && ReferenceEquals(entry.At, Definitions);

    private bool IsUnknown(TableMap map) => _maps[map] is { } entry && !IsCurrent(entry)
        && (_spec.NeedsDefinitions || !LoggedDefinition.HasNames(map)) && FittingDefinition(map) is null;

    private bool IsSequence(TableMap map) =>
        _asked.GetValueOrDefault(NameOf(map)) is { Exists: false } && LoggedColumns.LookLikeSequence(map);

    private TableSchema? FittingDefinition(TableMap map) =>
        Definitions?[NameOf(map)] is { } known && LoggedDefinition.Fits(known, map) ? known : null;

    private TableSchema? Substitute(TableMap map)
    {
        if (_spec.NeedsDefinitions && Gap.In(_spec, [NameOf(map)], GapKinds.InexactValues) is [_] gaps)
        {
            throw Inexact(_spec, gaps);
        }

        return _asked.GetValueOrDefault(NameOf(map))?.Present;
    }

    private sealed record Answer(bool Exists, TableSchema? Present, bool IsChangedLater);

    private sealed class Entry
    {
        public LogTable? Table { get; set; }

        public TableSchema? Definition { get; set; }

        public TableDefinitions? At { get; set; }
    }
}
