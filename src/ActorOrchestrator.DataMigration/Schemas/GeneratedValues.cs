namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>The changes of a column for which a server replaces NULLs with the time or with new numbers. One statement
/// in the target cannot repeat what several shards, or the batches of an online schema change, have done.</summary>
internal static class GeneratedValues
{
    /// <param name="step">An ALTER TABLE from a server.</param>
    /// <param name="draft">What it does to the target's table.</param>
    public static IEnumerable<ConversionCheck> Of(DdlStep step, TableDraft draft)
    {
        foreach (ColumnSchema column in draft.After.Columns.Where(one => draft.IsDefined(one.Name)))
        {
            if (draft.OriginOf(column.Name) is { } old && ConditionOf(step, old, column) is { } condition)
            {
                var refusal = new RunnerException(
                    DdlStep.UnloggedValuesCode,
                    $"The statement at {step.Position} gives new values to the rows of {step.Target} where "
                    + $"{condition}. The source's values are not in the binlog, and the target would compute different "
                    + "ones. Update those rows in the target and run ao task resume <task>, or copy the table again: "
                    + $"{Remedy.Copy(step.Target)}.")
                {
                    Statement = step.Position,
                };
                yield return new($"SELECT 1 FROM {step.Target} WHERE {condition} LIMIT 1", refusal);
            }
        }
    }

    private static string? ConditionOf(DdlStep step, ColumnSchema old, ColumnSchema column)
    {
        string name = Quoted.Write(old.Spelled);
        if (column.IsAutoIncrement && !old.IsAutoIncrement)
        {
            bool keepsZero = ((TextModes)step.Session!.SqlMode).HasFlag(TextModes.NoAutoValueOnZero);
            return keepsZero ? $"{name} IS NULL" : $"{name} IS NULL OR {name} = 0";
        }

        bool getsTime = column is { Type.Name: "TIMESTAMP", IsNullable: false } && old.IsNullable;
        return getsTime ? $"{name} IS NULL" : null;
    }
}
