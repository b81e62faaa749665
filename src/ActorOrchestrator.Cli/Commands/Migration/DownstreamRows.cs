using System.CommandLine;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Workers.Downstream;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary><c>ao dm downstream rows</c>.</summary>
internal sealed class DownstreamRows : DownstreamVerb
{
    private readonly Argument<string> _table = Required<string>("TABLE", "The table, such as shop.orders.");
    private readonly Option<long> _limit = Number("--limit", "The maximum number of rows; 100 by default.");
    private readonly Option<string?> _after = Value<string?>("--after",
        "Continues after the row with this key.", "KEY");

    public DownstreamRows()
        : base(
            "rows", "Shows the rows of a merged table, with their sources.",
            "ao dm downstream rows orders shop.orders")
    {
        Add(_table);
        Add(_limit);
        Add(_after);
    }

    /// <inheritdoc/>
    protected override async Task ShowAsync(Call call, IDownstreamReader downstream, CancellationToken stop)
    {
        ParseResult arguments = call.Arguments;
        string name = arguments.GetRequiredValue(_table);
        long limit = arguments.GetResult(_limit) is null ? Limits.RowsShown : arguments.GetValue(_limit);
        ShownRows table = await downstream.RowsAsync(Names.TableOf(name), arguments.GetValue(_after) ?? "", stop)
            ?? throw CliException.Usage(
                "AO-CLI-9131", $"There is no table {name} in the target.",
                "Run `ao dm downstream tables TASK` to see all.");
        var pages = new RowPages(call.Printer, table.Columns);
        (long count, string last) = (0, arguments.GetValue(_after) ?? "");
        await foreach (ShownRow row in table.Rows.WithCancellation(stop))
        {
            if (count >= limit)
            {
                string total = table.Total is { } all ? $" of {all}" : "";
                pages.End($"{count}{total} rows. Use --after {ShellWord.Of(last)} for the next ones.");
                return;
            }

            pages.Add(row);
            (count, last) = (count + 1, row.Key);
        }

        pages.End(count is 0 ? "There are no rows." : null);
    }
}
