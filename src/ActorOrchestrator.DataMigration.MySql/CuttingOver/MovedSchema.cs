using ActorOrchestrator.DataMigration.MySql.Verifying;

namespace ActorOrchestrator.DataMigration.MySql.CuttingOver;

/// <summary>A schema of a source, and a schema of the target that gets some of its contents.</summary>
internal sealed record MovedSchema(ComparedSource Source, string Name, string Target)
{
    public static MovedSchema[] Of(ComparedSource source, IEnumerable<TablelessSchema> tableless) =>
    [
        .. source.Tables.Moved
            .Select(table => new MovedSchema(source, table.Schema, source.Tables.TargetOf(table)!.Value.Schema))
            .Distinct(),
        .. tableless.Select(schema => new MovedSchema(source, schema.Name, schema.Target)),
    ];
}
