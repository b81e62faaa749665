using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Prints the progress of a wait, a verification or a cutover: messages as lines, row counts as a bar.
/// </summary>
internal sealed class ProgressPrinter(Call call) : IProgress<MigrationProgress>, IDisposable
{
    private ProgressBar? _bar;

    public void Report(MigrationProgress value)
    {
        if (value.Table is { } table)
        {
            _bar ??= new ProgressBar(call);
            _bar.Show(table, value.Rows, value.EstimatedRows);
            return;
        }

        EraseBar();
        call.Progress(value.Message);
    }

    /// <summary>Call it before printing anything else.</summary>
    public void EraseBar()
    {
        _bar?.Dispose();
        _bar = null;
    }

    public void Dispose() => EraseBar();
}
