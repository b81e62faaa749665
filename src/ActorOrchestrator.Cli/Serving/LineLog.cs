using ActorOrchestrator.EtcdServer;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>The log of <c>ao etcd</c>: a line for each event. Thread-safe.</summary>
internal sealed class LineLog : ILogger, IDisposable
{
    private readonly LogSetting _setting;
    private readonly TimeProvider _time;
    private readonly LogOutputs _outputs;

    /// <summary>Makes it; files are opened by the first line.</summary>
    public LineLog(LogSetting setting, Shell shell)
    {
        (_setting, _time) = (setting, shell.Time);
        _outputs = new(setting.Outputs, shell, text => Line(LogLevel.Warning, text).ToString(setting.Format));
    }

    /// <summary>Writes a line.</summary>
    public void Write(LogLevel level, string text) => Write(Line(level, text));

    /// <summary>Writes why the process ends, unless standard error has plain lines.</summary>
    /// <returns>Whether standard error has it now, where text for people would break the format.</returns>
    public bool WriteEnd(Fault fault)
    {
        if (_setting.Format is LogFormat.Plain && _outputs.HasStderr)
        {
            return false;
        }

        Write(Line(LogLevel.Critical, $"{fault.Code} {fault.Message} {fault.Workaround}") with
        {
            Fields = [new("Code", fault.Code)],
            Error = fault.Details.IsEmpty ? null : string.Join('\n', fault.Details),
        });
        return _outputs.HasStderr;
    }

    /// <inheritdoc/>
    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) => Write(Line(logLevel, formatter(state, exception)) with
        {
            Event = eventId,
            Fields = state as IEnumerable<KeyValuePair<string, object?>> ?? [],

            // Where a failure was expected, its message says everything.
            Error = EscapedException.Unwrap(exception) is ServerException or IOException
                ? exception!.Message
                : exception?.ToString(),
        });

    /// <inheritdoc/>
    public bool IsEnabled(LogLevel logLevel) => logLevel >= _setting.Level && logLevel < LogLevel.None;

    /// <inheritdoc/>
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    /// <inheritdoc/>
    public void Dispose() => _outputs.Dispose();

    private LogLine Line(LogLevel level, string text) => new(_time.GetLocalNow(), level, text);

    private void Write(LogLine line)
    {
        if (IsEnabled(line.Level))
        {
            _outputs.WriteLine(line.ToString(_setting.Format));
        }
    }
}
