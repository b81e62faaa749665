using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>The changes of a column's type that one kind of server does differently from another.</summary>
internal static class FlavorConversion
{
    /// <summary>A number that a DOUBLE may not hold. One that begins a string stays as it is.</summary>
    private const string LongNumber = """(^|[^"[:alnum:].])[0-9][0-9.]{16}""";

    /// <param name="step">An ALTER TABLE from a server.</param>
    /// <param name="draft">What it does to the target's table.</param>
    /// <param name="shortensAlike">Whether the target can drop digits of a time in the way of the source.</param>
    public static IEnumerable<ConversionCheck> Of(DdlStep step, TableDraft draft, bool shortensAlike)
    {
        foreach (ColumnSchema column in draft.After.Columns.Where(one => draft.IsDefined(one.Name)))
        {
            if (column.Generated is not null || draft.OriginOf(column.Name) is not { } old)
            {
                continue;
            }

            string name = Quoted.Write(old.Spelled);
            if (!shortensAlike && DropsDigits(old.Type, column.Type))
            {
                string unit = $"1{new string('0', 6 - column.Type.Decimals)}";
                yield return Check(
                    step,
                    $"MICROSECOND({name}) % {unit} >= {unit} / 2",
                    $"drops digits of the times in {name}. One of source and target cuts them, and the other rounds");
            }

            // MariaDB keeps a document as text.
            if (step.Session!.Flavor is ServerFlavor.MariaDb && !draft.Dialect.IsMariaDb
                && column.Type.Name is "JSON" && old.Type.Name is not "JSON")
            {
                yield return Check(
                    step,
                    $"CONVERT({name} USING utf8mb4) REGEXP '{LongNumber}'",
                    $"turns {name} into JSON, where MySQL keeps only about 16 digits of a number");
            }
        }
    }

    public static bool DropsDigits(ColumnType from, ColumnType to) =>
        from.IsTime && (to.IsTime || to.Name is "DATE") && to.Decimals < from.Decimals;

    private static ConversionCheck Check(DdlStep step, string condition, string what) => new(
        $"SELECT 1 FROM {step.Target} WHERE {condition} LIMIT 1",
        new RunnerException(
            "AO-DDL-5154",
            $"The statement at {step.Position} {what}. The target may give some rows other values: SELECT * FROM "
            + $"{step.Target} WHERE {condition}; shows them there. Correct them, or accept that by changing the "
            + "column's type there by hand. Then run ao task resume <task>.")
        {
            Statement = step.Position,
        });
}
