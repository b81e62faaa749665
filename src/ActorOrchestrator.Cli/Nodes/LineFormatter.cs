using System.Globalization;
using ActorOrchestrator.Cli.Output;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Console;

namespace ActorOrchestrator.Cli.Nodes;

/// <summary>A member's log: a line for each event, whatever users have called their sources and keys.</summary>
/// <param name="time">The clock.</param>
internal sealed class LineFormatter(TimeProvider time) : ConsoleFormatter(Key)
{
    /// <summary>Its name among formatters.</summary>
    public const string Key = "line";

    /// <summary>The form of the time with which each line of a log begins.</summary>
    public const string Stamp = "yyyy-MM-dd'T'HH:mm:ss.fffzzz";

    /// <inheritdoc/>
    public override void Write<TState>(
        in LogEntry<TState> logEntry, IExternalScopeProvider? scopeProvider, TextWriter textWriter)
    {
        string now = time.GetLocalNow().ToString(Stamp, CultureInfo.InvariantCulture);
        string text = $"{logEntry.Formatter(logEntry.State, logEntry.Exception)} {logEntry.Exception}".TrimEnd();
        textWriter.WriteLine(
            $"{now} {Word(logEntry.LogLevel)}: {logEntry.Category}[{logEntry.EventId.Id}] {UserText.Escape(text)}");
    }

    private static string Word(LogLevel level) => level switch
    {
        LogLevel.Trace => "trce",
        LogLevel.Debug => "dbug",
        LogLevel.Information => "info",
        LogLevel.Warning => "warn",
        LogLevel.Error => "fail",
        _ => "crit",
    };
}
