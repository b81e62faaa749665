namespace ActorOrchestrator.DataMigration.Schemas;

/// <summary>Errors of statements and schemas.</summary>
internal static class SchemaCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new("AO-DDL-5203", "A statement is not supported.",
            "The source's log has a DDL of a kind that is not migrated.",
            "Skip or replace it: ao dm statement replace <task> -s <source>."),
        new("AO-DDL-5204", "A statement cannot be read.",
            "It is not SQL, or it is in an unknown SQL dialect.",
            "Check the position that the message names; replace it: ao dm statement replace <task> -s <source>."),
        new("AO-DDL-5205", "A statement does not fit its table.",
            "The table's columns or indexes differ from what the statement expects.",
            "Compare the schema, and set the right one: ao dm schema get, ao dm schema set."),
    ];
}
