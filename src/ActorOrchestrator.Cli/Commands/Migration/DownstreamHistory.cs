using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream history</c>.</summary>
internal sealed class DownstreamHistory : DownstreamVerb
{
    private readonly Argument<string?> _table =
        Optional<string?>("TABLE", "The table, such as shop.orders; all tables by default.");

    public DownstreamHistory()
        : base(
            "history", "Lists the DDL statements for merged tables, with their outcomes.",
            "ao dm downstream history orders") => Add(_table);

    /// <inheritdoc/>
    protected override async Task ShowAsync(Call call, IDownstreamReader downstream, CancellationToken stop)
    {
        TableName? wanted = call.Arguments.GetValue(_table) is { } table ? Names.TableOf(table) : null;
        ImmutableArray<ExecutedDdl> history = await downstream.HistoryAsync(stop);
        call.Printer.Print(new Report(
            ["source", "position", "outcome", new("sql", IsLong: true)],
            [
                .. from ddl in history
                   where wanted is null || ddl.Target == wanted
                   select new Row(ddl.Source, Values.Some(ddl.Position.ToString()), Values.Word(ddl.Outcome), ddl.Sql),
            ])
        {
            Note = history.IsEmpty ? "There are no DDLs yet." : null,
        });
    }
}
