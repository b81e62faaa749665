using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>The kinds of gaps that the field <c>accept</c> of a task can name, and the stop for the others.</summary>
internal sealed class TaskGaps(SubtaskConfig config)
{
    public const string Code = "AO-WRK-4245";

    /// <summary>A foreign key changes rows of the table without logging them, and the target lacks that key.</summary>
    public const string Cascades = "cascades";

    /// <summary>The table is moved without the rows that it had before.</summary>
    public const string EarlierRows = "earlier-rows";

    /// <summary>An ALTER TABLE has given a shard's rows other values than they have in the merged table.</summary>
    public const string ConvertedValues = "converted-values";

    /// <summary>The target cannot get exactly the values of a column.</summary>
    public const string InexactValues = "inexact-values";

    /// <summary>A trigger of the target fires for the table's migrated rows.</summary>
    public const string TargetTriggers = "target-triggers";

    /// <summary>The table may have changed in a way that the binlog lacks.</summary>
    public const string UnloggedChanges = "unlogged-changes";

    /// <summary>The target lacks a unique key that the table has, in a merge on all shards.</summary>
    public const string UniqueKeys = "unique-keys";

    private readonly AcceptedGaps _accepted = new(
        config.Settings.Accept ?? AcceptedGaps.None.Entries, hasAnyCase: config.Matching is not Matching.SameCase);

    public static ImmutableArray<string> Kinds { get; } =
        [EarlierRows, ConvertedValues, InexactValues, UnloggedChanges, UniqueKeys, Cascades, TargetTriggers];

    public bool Accepts(TableName table, string kind) => _accepted.Accepts(table, kind);

    /// <summary>The field <c>accept</c> with what it has, and with these gaps.</summary>
    public string LineWith(IEnumerable<(TableName Table, string Kind)> gaps) =>
        _accepted.LineWith(gaps.Select(gap => ((QualifiedName)gap.Table, gap.Kind)));

    /// <param name="tables">Of the source. One without a name stands for its whole schema.</param>
    /// <param name="kind">Of the gap.</param>
    /// <param name="problem">Sentences that say what differs, and how to repair it.</param>
    /// <param name="differing">The table that <c>auto-recopy</c> can repair; null for none.</param>
    /// <param name="statement">See <see cref="RunnerException.Statement"/>.</param>
    public RunnerException Stop(
        IEnumerable<TableName> tables, string kind, string problem, TableName? differing = null, string statement = "")
    {
        string line = LineWith(tables.Select(name => (name, kind)));
        return new RunnerException(
            Code,
            $"{problem} To accept that, write {line} in the task file, and run ao task update FILE and ao task "
            + "resume <task>.")
        {
            Differing = differing,
            Statement = statement,
        };
    }
}
