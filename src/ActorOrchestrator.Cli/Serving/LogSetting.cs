using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>How an event of the server is written.</summary>
internal enum LogFormat
{
    /// <summary>For people: the time of day and a sentence.</summary>
    Plain,

    /// <summary>An object, as etcd's logger zap writes it.</summary>
    Json,

    /// <summary>zap's columns, with tabs between them.</summary>
    Console,
}

/// <summary>What flags and variables say of the log.</summary>
internal sealed class LogSetting
{
    /// <summary>Events below it are left out.</summary>
    public LogLevel Level { get; set; } = LogLevel.Information;

    /// <summary>That of <c>--log-format</c>; null if it was not said.</summary>
    public LogFormat? NamedFormat { get; set; }

    /// <summary>Whether etcd's structured logger was asked for.</summary>
    public bool IsZap { get; set; }

    /// <summary>Streams and files; none is standard error.</summary>
    public ImmutableArray<string> Outputs { get; set; } = [];

    /// <summary>The format that counts.</summary>
    public LogFormat Format => NamedFormat ?? (IsZap ? LogFormat.Json : LogFormat.Plain);

    /// <summary>A level by zap's name for it.</summary>
    /// <exception cref="FormatException">There is none.</exception>
    public static LogLevel LevelOf(string name) => name.ToLowerInvariant() switch
    {
        "debug" => LogLevel.Debug,
        "info" => LogLevel.Information,
        "warn" or "warning" => LogLevel.Warning,
        "error" => LogLevel.Error,
        "dpanic" or "panic" or "fatal" => LogLevel.Critical,
        _ => throw new FormatException("Allowed: debug, info, warn, error, panic or fatal."),
    };
}
