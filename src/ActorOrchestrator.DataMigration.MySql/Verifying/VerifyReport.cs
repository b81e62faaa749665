using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.MySql.CuttingOver;

namespace ActorOrchestrator.DataMigration.MySql.Verifying;

/// <summary>The result of <see cref="TaskVerifier"/>. If neither <see cref="IsEqual"/> nor
/// <see cref="HasDifferences"/> is true, no difference was found but something could not be compared.</summary>
public sealed class VerifyReport
{
    internal VerifyReport(VerifyResult result, IReadOnlyList<TableResult> tables, SchemaObjects objects)
    {
        Result = result;
        Tables = [.. tables, .. objects.Differences.Where(one => one.Verdict is not Verdict.Equal)];
        Notes = [.. objects.Differences.Where(one => one.Verdict is Verdict.Equal)];

        // Counters lag behind by design, until the cutover raises them.
        MissingObjects = [.. objects.Missing.Where(one => one.Kind is not ObjectKind.Counter).Select(one => $"{one}")];
        MayHaveHiddenObjects = !objects.Blind.IsEmpty;
        DifferingTables = [.. Tables.Where(table => table.Verdict is Verdict.Differs).Select(table => table.Table)];
        Details =
        [
            .. Tables.Concat(Notes)
                .SelectMany(VerifyText.Details, (table, detail) => $"{VerifyText.NameOf(table)}: {detail}"),
        ];
    }

    /// <summary>Whether everything was compared, and is equal. Repaired rows count as equal.</summary>
    public bool IsEqual => Result.Verdict is Verdict.Equal;

    /// <summary>Whether rows differ, or the definitions of tables, views, routines, events or triggers.</summary>
    public bool HasDifferences => Result.Verdict is Verdict.Differs;

    /// <summary>The number of source rows that were compared.</summary>
    public long Rows => Result.Rows;

    /// <summary>The number of keys that were repaired.</summary>
    public long RepairedRows => Tables.Sum(table => table.Repaired);

    /// <summary>The target tables that differ, and its other objects that do.</summary>
    public ImmutableArray<TableName> DifferingTables { get; }

    /// <summary>The findings, for people: sample keys, mismatched definitions, what only the target has, and what
    /// could not be compared.</summary>
    public ImmutableArray<string> Details { get; }

    /// <summary>The constraints, views, routines, events and triggers that the target lacks until the cutover. They
    /// do not count as differences. Empty if only some tables were compared.</summary>
    public ImmutableArray<string> MissingObjects { get; }

    /// <summary>Whether an account lacks a privilege to see all objects, so that <see cref="MissingObjects"/> may be
    /// incomplete.</summary>
    public bool MayHaveHiddenObjects { get; }

    internal VerifyResult Result { get; }

    internal IReadOnlyList<TableResult> Tables { get; }

    /// <summary>The objects that have only remarks, such as a table that no source has.</summary>
    internal ImmutableArray<TableResult> Notes { get; }

    /// <summary>A summary, such as <c>equal (12,000 rows in 3 tables)</c>.</summary>
    public override string ToString() => VerifyText.Summary(Result);
}
