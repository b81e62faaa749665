using Akka.Event;
using Microsoft.Extensions.Logging;
using LogLevel = Microsoft.Extensions.Logging.LogLevel;

namespace ActorOrchestrator.Cluster.Hosting;

/// <summary>Writes to the log of an actor system that has no host.</summary>
internal sealed class AkkaLogger(ILoggingAdapter akka) : ILogger
{
    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => akka.IsEnabled(LevelOf(logLevel));

    public void Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) =>
        akka.Log(LevelOf(logLevel), exception, "{0}", formatter(state, exception));

    private static Akka.Event.LogLevel LevelOf(LogLevel level) => level switch
    {
        >= LogLevel.Error => Akka.Event.LogLevel.ErrorLevel,
        LogLevel.Warning => Akka.Event.LogLevel.WarningLevel,
        LogLevel.Information => Akka.Event.LogLevel.InfoLevel,
        _ => Akka.Event.LogLevel.DebugLevel,
    };
}
