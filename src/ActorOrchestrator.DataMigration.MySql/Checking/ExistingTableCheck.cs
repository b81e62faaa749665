using ActorOrchestrator.DataMigration.Configuration;

namespace ActorOrchestrator.DataMigration.MySql.Checking;

/// <summary>Foresees what a worker makes of a table that a person has created in the target, by the worker's rules.
/// Pure.</summary>
/// <param name="dialect">Of the target.</param>
/// <param name="report">Takes the findings.</param>
internal sealed class ExistingTableCheck(ServerDialect dialect, CheckReport report)
{
    /// <param name="table">Whose rows it is to take.</param>
    /// <param name="shown">SHOW CREATE TABLE at the target.</param>
    public void Run(MovedTable table, string shown)
    {
        try
        {
            var there = TableSchema.Parse(shown);
            var draft = new TableDraft(
                there.WithForeignKeys(there.ForeignKeys.Select(key => key.In(table.Target.Schema))),
                dialect,
                new ShardKeys([.. table.Shard.Select(column => column.Name)]));
            draft.Hold(table.Schema.WithForeignKeys(table.ForeignKeys));
            CheckCollations(table, there);
        }
        catch (DdlException wrong)
        {
            report.Error(
                "AO-CHK-4834", CheckItems.Tables,
                $"The target's {table.Target} cannot take the rows of {table}: {wrong.Reason} "
                + (report.IsRollback
                    ? "Give both tables the same definition."
                    : "Alter it there, or drop it: the task then creates it."));
        }
    }

    /// <summary>The charset's own collation, or what stands for MySQL's on MariaDB.</summary>
    private static bool IsUsual(Charset charset) => charset.Manner is "" or "uca1400_nopad_ai_ci";

    private void CheckCollations(MovedTable table, TableSchema there)
    {
        IEnumerable<ColumnSchema> keyed = there.Indexes.Where(index => index.IsUnique)
            .SelectMany(index => index.Columns).Select(part => there.Column(part.Name)).OfType<ColumnSchema>();
        foreach (ColumnSchema column in keyed.Distinct())
        {
            // A binary collation tells apart whatever another one does.
            if (column.Type is { IsText: true, Charset: { Manner: not "bin" } has }
                && table.Schema.Column(column.Name) is { Type.IsText: true } upstream
                && dialect.Of(upstream.Type.Charset) is var needs
                && !has.Manner.Is(needs.Manner) && !(IsUsual(has) && IsUsual(needs)))
            {
                report.Warn(
                    "AO-CHK-4834", CheckItems.Tables,
                    $"The key column {Quoted.Write(column.Spelled)} of the target's {table.Target} compares by "
                    + $"{has.Word}, that of {table} by {needs.Word}. Two keys that the target treats as equal stop the "
                    + "task; in safe mode one of the rows is lost.");
            }
        }
    }
}
