using System.CommandLine;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration.Commands;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>A verb that shows something of a migration cluster. It needs no leader.</summary>
internal abstract class LookVerb : MigrationVerb
{
    private readonly Option<bool> _watch = Flag("--watch", "Keeps printing changes until you press Ctrl+C.", "-w");

    /// <param name="name">As it is typed.</param>
    /// <param name="what">What it does, a sentence.</param>
    /// <param name="example">It runs against <c>ao dev</c>.</param>
    /// <param name="canWatch">Whether it shows rows that change.</param>
    protected LookVerb(string name, string what, string example, bool canWatch = false)
        : base(name, what, example)
    {
        if (canWatch)
        {
            Add(_watch);
        }
    }

    /// <summary>Says what people see. Pure.</summary>
    protected abstract Report Look(MigrationPicture picture, ParseResult arguments);

    /// <summary>What the process ends with.</summary>
    protected virtual int ExitOf(MigrationPicture picture, ParseResult arguments) => ExitCodes.Done;

    /// <inheritdoc/>
    protected sealed override async Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop)
    {
        MigrationPicture picture = await store.LookAsync(stop);
        Report report = Look(picture, call.Arguments);
        if (!Options.Contains(_watch) || !call.Arguments.GetValue(_watch))
        {
            call.Print(report);
            return ExitOf(picture, call.Arguments);
        }

        // Each row again when it is another one than before: so it can be read by a person, and by a pipe.
        Printer.RowStream lines = call.Printer.Begin(report.Columns);
        var shown = new HashSet<string>(StringComparer.Ordinal);
        while (true)
        {
            var rows = report.Rows.ToDictionary(
                row => string.Join('\t', row.Values.Select(Values.Plain)), StringComparer.Ordinal);
            ImmutableArray<Row> changed = [.. rows.Where(row => !shown.Contains(row.Key)).Select(row => row.Value)];
            if (!changed.IsEmpty)
            {
                lines.Write(changed);
            }

            shown = [with(StringComparer.Ordinal), .. rows.Keys];
            await Task.Delay(Limits.MigrationPause, call.Shell.Time, CancellationToken.None).WaitAsync(stop);
            report = Look(await store.LookAsync(stop), call.Arguments);
        }
    }
}
