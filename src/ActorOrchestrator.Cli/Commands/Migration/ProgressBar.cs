using System.Globalization;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>Shows how far a comparison is: one line that is drawn again on a terminal, a line now and then elsewhere.
/// </summary>
internal sealed class ProgressBar(Call call) : IDisposable
{
    private const int Width = 20;

    private readonly TimeSpan _interval = TimeSpan.FromSeconds(call.Shell.CanDraw ? 0.25 : 10);
    private long _shownAt = call.Shell.Time.GetTimestamp();
    private (long At, long Rows)? _first;
    private bool _isDrawn;

    /// <param name="table">That is being compared.</param>
    /// <param name="rows">That are done.</param>
    /// <param name="total">An estimate of all.</param>
    public void Show(TableName table, long rows, long total)
    {
        TimeProvider time = call.Shell.Time;
        _first ??= (time.GetTimestamp(), rows);
        if (time.GetElapsedTime(_shownAt) < _interval || call.Settings.Output is not OutputFormat.Table)
        {
            return;
        }

        _shownAt = time.GetTimestamp();
        double part = Math.Min(0.99, (double)rows / Math.Max(total, 1));
        double rate = (rows - _first.Value.Rows) / time.GetElapsedTime(_first.Value.At).TotalSeconds;
        string left = rate > 0 && total > rows
            ? FormattableString.Invariant($", {(total - rows) / rate:N0} s left")
            : "";
        string line = UserText.Escape(string.Create(
            CultureInfo.InvariantCulture,
            $"[{new string('#', (int)(part * Width)),-Width}] {part * 100:0} %, {rows:N0} rows{left}: {table}"));
        _isDrawn = call.Shell.CanDraw;
        call.Shell.Error.Write(
            _isDrawn ? $"\r\e[K{Cells.Cut(line, call.Shell.Screen.Width!.Value - 1)}" : $"{line}\n");
    }

    public void Dispose() => call.Shell.Error.Write(_isDrawn ? "\r\e[K" : "");
}
