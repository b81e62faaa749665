using System.Collections;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>Passes log events on with users' text escaped, so that no single event has to remember it.</summary>
internal sealed class EscapingLogger(ILogger log) : ILogger
{
    /// <summary>The name of the value that has the type of an exception that was replaced.</summary>
    public const string ExceptionType = "ExceptionType";

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => log.BeginScope(state);

    public bool IsEnabled(LogLevel logLevel) => log.IsEnabled(logLevel);

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter)
    {
        if (!log.IsEnabled(logLevel))
        {
            return;
        }

        string message = formatter(state, exception);
        string escaped = UserText.Escape(message);
        Exception? shown = EscapedException.Of(exception);
        if (ReferenceEquals(escaped, message) && ReferenceEquals(shown, exception))
        {
            log.Log(logLevel, eventId, state, exception, formatter);
            return;
        }

        // Some providers, such as Serilog, ignore the formatter and render the template from the values.
        var values = state as IEnumerable<KeyValuePair<string, object?>> ?? [];
        if (shown is EscapedException replaced)
        {
            values = values.Prepend(new(ExceptionType, replaced.Original.GetType().FullName));
        }

        log.Log(logLevel, eventId, new Entry(escaped, [.. values.Select(Escape)]), shown, (entry, _) => $"{entry}");
    }

    private static KeyValuePair<string, object?> Escape(KeyValuePair<string, object?> value)
    {
        string text = $"{value.Value}";
        string escaped = UserText.Escape(text);
        return ReferenceEquals(escaped, text) ? value : new(value.Key, escaped);
    }

    private sealed class Entry(string message, KeyValuePair<string, object?>[] values)
        : IReadOnlyList<KeyValuePair<string, object?>>
    {
        public int Count => values.Length;

        public KeyValuePair<string, object?> this[int index] => values[index];

        public IEnumerator<KeyValuePair<string, object?>> GetEnumerator() => values.AsEnumerable().GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

        public override string ToString() => message;
    }
}
