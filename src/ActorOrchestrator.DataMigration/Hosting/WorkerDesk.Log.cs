using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.DataMigration.Hosting;

/// <content>Log events 4200 to 4299.</content>
internal sealed partial class WorkerDesk
{
    private ILogger _log = NullLogger.Instance;

    /// <summary>Where to log, once there is a container.</summary>
    public void LogTo(ILogger log) => _log = log;

    [LoggerMessage(
        4201, LogLevel.Warning, "{Code} The leader refused this worker; retrying: {Reason}",
        EventName = "WorkerRefused")]
    private partial void Refused(string code, string reason);
}
