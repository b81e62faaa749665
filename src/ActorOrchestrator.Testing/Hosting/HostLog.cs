using ActorOrchestrator.Testing.Clusters;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Testing.Hosting;

/// <summary>The last warnings and errors of a host, for the message of a wait that fails.</summary>
internal sealed class HostLog : ILoggerProvider, ILogger
{
    private const int MaxLines = 10;

    private readonly Lock _lock = new();
    private readonly Recent<string> _lines = new(MaxLines);

    public ILogger CreateLogger(string categoryName) => this;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (IsEnabled(logLevel))
        {
            string cause = exception is null ? "" : $" ({exception.GetType().Name}: {exception.Message})";
            string line = formatter(state, exception) + cause;
            lock (_lock)
            {
                _lines.Add(line);
            }
        }
    }

    public override string ToString()
    {
        lock (_lock)
        {
            return string.Concat(_lines.Select(line => $"\n    {line}"));
        }
    }

    public void Dispose()
    {
        // The lines outlive the host.
    }
}
