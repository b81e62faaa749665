using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream tables</c>.</summary>
internal sealed class DownstreamTables : DownstreamVerb
{
    public DownstreamTables()
        : base("tables", "Shows the tables that a task has merged.", "ao dm downstream tables orders")
    {
    }

    /// <inheritdoc/>
    protected override Report Look(DownstreamState downstream, ParseResult arguments) => new(
        ["table", "rows", "collisions", new("schema", IsLong: true)],
        [
            .. downstream.Tables.Select(table => new Row(
                table.Key.ToString(), table.Value.Rows.Count, table.Value.Collisions,
                table.Value.Schema.ToSql(table.Key.Table))),
        ])
    {
        Note = downstream.Tables.IsEmpty ? "Nothing has been written yet." : null,
    };
}
