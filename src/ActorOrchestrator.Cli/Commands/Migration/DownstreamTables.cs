using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream tables</c>.</summary>
internal sealed class DownstreamTables : DownstreamVerb
{
    public DownstreamTables()
        : base("tables", "Lists a task's tables in the target.", "ao dm downstream tables orders")
    {
    }

    /// <inheritdoc/>
    protected override async Task ShowAsync(Call call, IDownstreamReader downstream, CancellationToken stop)
    {
        ImmutableArray<ShownTable> tables = await downstream.TablesAsync(stop);
        call.Printer.Print(new Report(
            ["table", "rows", "collisions", new("schema", IsLong: true)],
            [.. tables.Select(table => new Row(table.Name.ToString(), table.Rows, table.Collisions, table.Sql))])
        {
            Note = tables.IsEmpty ? "Nothing has been written yet." : null,
        });
    }
}
