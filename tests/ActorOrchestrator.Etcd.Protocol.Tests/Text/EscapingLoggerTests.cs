using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Etcd.Protocol.Tests.Text;

/// <summary>
/// Goal: whatever a log provider prints of an event is safe, and it still learns an exception's type and stack trace.
/// Method: a provider that keeps the last event.
/// </summary>
public sealed partial class EscapingLoggerTests
{
    private readonly Provider _provider = new();

    [Fact]
    public void The_message_and_its_values_are_escaped()
    {
        Failed(new EscapingLogger(_provider), "a\n\u202e", 3, failure: null);

        Assert.Equal(@"a\x0a\u202e has failed 3 times.", _provider.Message);
        Assert.Equal(@"a\x0a\u202e", _provider.Values["Id"]);
        Assert.Equal(3, _provider.Values["Count"]);
        Assert.Equal("{Id} has failed {Count} times.", _provider.Values["{OriginalFormat}"]);
    }

    [Fact]
    public void An_exception_keeps_its_type_and_stack_trace_while_all_its_messages_are_escaped()
    {
        var causes = new AggregateException(new IOException("a"), new FormatException("b\nforged\e"));
        Exception thrown = Assert.Throws<TimeoutException>(void () => throw new TimeoutException("c\u202e", causes));

        Failed(new EscapingLogger(_provider), "id", 1, thrown);

        string text = $"{_provider.Exception}";
        Assert.StartsWith(@"System.TimeoutException: c\u202e" + Environment.NewLine, text, StringComparison.Ordinal);
        Assert.Contains(@"System.FormatException: b\x0aforged\x1b", text, StringComparison.Ordinal);
        Assert.EndsWith(thrown.StackTrace!, text, StringComparison.Ordinal);
        Assert.DoesNotContain("\nforged", text, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', _provider.Exception!.InnerException!.Message);
        Assert.Equal(thrown.StackTrace, _provider.Exception.StackTrace);
        Assert.Equal("System.TimeoutException", _provider.Values["ExceptionType"]);
    }

    [Fact]
    public void What_an_exception_prints_besides_its_message_is_escaped()
    {
        Failed(new EscapingLogger(_provider), "id", 1, new FileNotFoundException("Not found.", "a\e"));

        Assert.Contains(@"a\x1b", $"{_provider.Exception}", StringComparison.Ordinal);
    }

    [Fact]
    public void An_exception_with_ordinary_text_is_passed_on_itself()
    {
        var failure = new IOException(@"C:\new is full.", new IOException("é"));

        Failed(new EscapingLogger(_provider), "id", 1, failure);

        Assert.Same(failure, _provider.Exception);
    }

    [Fact]
    public void An_event_below_the_level_is_not_formatted()
    {
        bool isFormatted = false;

        new EscapingLogger(_provider).Log(LogLevel.Debug, 1, "", null, (_, _) => $"{isFormatted = true}");

        Assert.False(isFormatted);
    }

    [LoggerMessage(1, LogLevel.Error, "{Id} has failed {Count} times.")]
    private static partial void Failed(ILogger log, string id, int count, Exception? failure);

    private sealed class Provider : ILogger
    {
        public string? Message { get; private set; }

        public Exception? Exception { get; private set; }

        public Dictionary<string, object?> Values { get; private set; } = [];

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel > LogLevel.Debug;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception,
            Func<TState, Exception?, string> formatter)
        {
            Message = formatter(state, exception);
            Exception = exception;
            Values = ((IReadOnlyList<KeyValuePair<string, object?>>)state!).ToDictionary();
        }
    }
}
