namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Errors of statements and schemas.</summary>
internal static class SchemaCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new("AO-DDL-5150", "An online schema change has reached its cutover, but online-ddl is off.",
            "gh-ost or pt-online-schema-change has replaced a migrated table by its altered copy.",
            "Set online-ddl: true, and run ao task pause, ao task update and ao task resume."),
        new("AO-DDL-5151", "The cutover of an online schema change cannot be followed.",
            "The task began after the tool did, or the ghost table is not the real table with the tool's changes.",
            "Replace the cutover with the tool's ALTER TABLE: ao dm statement replace."),
        new("AO-DDL-5152", "A table is dropped during its online schema change.",
            "pt-online-schema-change does this with drop_swap, and the rows then live on in the ghost table.",
            "For drop_swap run ao dm statement skip; else replace the statement with itself."),
        new("AO-DDL-5153", "A replacement is about another table, or leads to other columns than the source's.",
            "A binlog identifies columns by position, so the tracked table must have the same ones in order.",
            "Give a replacement with the same columns in the same order, or change the target by hand and skip it."),
        new("AO-DDL-5154", "A new or changed column would have different values in the target than in the source.",
            "The source did not log them: they are random, counted, of its own zone, or converted in its own way. Or "
            + "other shards have passed the statement without this one.",
            "Copy the table again with ao task copy, or set auto-recopy: true. Or add or change the column in the "
            + "target by hand, and run ao task resume."),
        new("AO-DDL-5155", "A filter with action: Error has stopped the task at an event.",
            "The task's file asks that a person decides about such events.",
            "Run ao dm statement skip, or replace the statement with itself to execute it."),
        new("AO-DDL-5203", "A statement is not supported.",
            "The source's log has a DDL of a kind that is not migrated.",
            "If it has changed rows, copy its tables again with ao task copy. Otherwise skip or replace it: ao dm "
            + "statement replace."),
        new("AO-DDL-5204", "A statement cannot be read.",
            "It is not SQL, or it is in an unknown SQL dialect.",
            "Check the position that the message names; replace it: ao dm statement replace."),
        new("AO-DDL-5205", "A statement does not fit its table.",
            "The table's columns or indexes differ from what the statement expects.",
            "Compare the schema, and set the right one: ao dm schema get, ao dm schema set."),
    ];
}
