using ActorOrchestrator.MySql.Files;

namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>The kinds of gaps that the field <c>accept</c> of a task can name, and the stop for the others.</summary>
internal sealed class TaskGaps(SubtaskConfig config)
{
    public const string Code = "AO-WRK-4245";

    /// <summary>The table is moved without the rows that it had before.</summary>
    public const string EarlierRows = "earlier-rows";

    /// <summary>An ALTER TABLE has given a shard's rows other values than they have in the merged table.</summary>
    public const string ConvertedValues = "converted-values";

    /// <summary>The target cannot get exactly the values of a column.</summary>
    public const string InexactValues = "inexact-values";

    /// <summary>The table may have changed in a way that the binlog lacks.</summary>
    public const string UnloggedChanges = "unlogged-changes";

    /// <summary>A merged table lacks a unique key that all its shards have.</summary>
    public const string UniqueKeys = "unique-keys";

    private readonly AcceptedGaps _accepted = new(
        config.Settings.Accept ?? AcceptedGaps.None.Entries, hasAnyCase: config.Matching is not Matching.SameCase);

    public static ImmutableArray<string> Kinds { get; } =
        [EarlierRows, ConvertedValues, InexactValues, UnloggedChanges, UniqueKeys];

    public bool Accepts(TableName table, string kind) => _accepted.Accepts(table, kind);

    /// <param name="tables">Of the source. One without a name stands for its whole schema.</param>
    /// <param name="kind">Of the gap.</param>
    /// <param name="problem">Sentences that say what differs, and how to repair it.</param>
    /// <param name="differing">The table that <c>auto-recopy</c> can repair; null for none.</param>
    public RunnerException Stop(IEnumerable<TableName> tables, string kind, string problem, TableName? differing = null)
    {
        string line = _accepted.LineWith(tables.Select(name => ((QualifiedName)name, kind)));
        return new RunnerException(
            Code,
            $"{problem} To accept that, write {line} in the task file, and run ao task update <file> and ao task "
            + "resume <task>.")
        {
            Differing = differing,
        };
    }
}
