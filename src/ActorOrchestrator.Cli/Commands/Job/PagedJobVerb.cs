using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Job;

/// <summary>A list of jobs or inboxes. It reads all of them to show the worst first, or else one page.</summary>
internal abstract class PagedJobVerb(string what, string example) : JobVerb("list", what, example)
{
    protected const int DefaultPageSize = 1_000;

    // A terminal shows the end of a long table, and the jobs that need attention are at its start.
    private const int RowsOnTerminal = 50;

    private readonly Option<long> _limit =
        Number("--limit", "The maximum number of rows, or 0 for all. Default: 50 on a terminal, otherwise all.");

    private readonly Option<long> _pageSize = Number(
        "--page-size", "Reads only so many rows, by name instead of the worst first. The exit code covers only these.");

    private readonly Option<string?> _after = Value<string?>(
        "--after", "Reads the page after this job; 1,000 rows without --page-size.", "KIND/ID");

    protected static string NoteOf(Page page, int rows, string? lastJob) =>
        rows < page.Size ? "This is the last page." : $"For the next page, use --after {UserText.Escape(lastJob!)}";

    protected void AddPageOptions()
    {
        Add(_limit);
        Add(_pageSize);
        Add(_after);
    }

    protected long LimitOf(Call call)
    {
        if (call.Arguments.GetResult(_limit) is not null)
        {
            return call.Arguments.GetValue(_limit) is > 0 and var limit ? limit : long.MaxValue;
        }

        bool isOnTerminal = call.Settings.Output is OutputFormat.Table && call.Shell.Screen.Width is not null;
        return isOnTerminal ? RowsOnTerminal : long.MaxValue;
    }

    /// <returns>Null for the whole list.</returns>
    protected Page? PageOf(Call call)
    {
        bool hasSize = call.Arguments.GetResult(_pageSize) is not null;
        string? after = call.Arguments.GetValue(_after);
        if (!hasSize && after is null)
        {
            return null;
        }

        if (call.Arguments.GetResult(_limit) is not null)
        {
            throw CliException.Usage("AO-CLI-9003", "--limit does not apply to a page.", "Use --page-size instead.");
        }

        int size = hasSize ? int.CreateSaturating(call.Arguments.GetValue(_pageSize)) : DefaultPageSize;
        if (size < 1)
        {
            throw CliException.Usage("AO-CLI-9003", "--page-size must be at least 1.", "Leave it out for all rows.");
        }

        // A kind has no slash; an id may have several.
        return after?.Split('/', 2) switch
        {
            null => new Page(size, After: null),
            [{ Length: > 0 } kind, { Length: > 0 } id] => new Page(size, (kind, id)),
            _ => throw CliException.Usage(
                "AO-CLI-9003", $"--after is '{after}'.", "Use KIND/ID of the last row of the previous page."),
        };
    }

    protected sealed record Page(int Size, (string Kind, string Id)? After);
}
