using System.Globalization;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Testing.Clusters;

/// <summary>Something that a member of a <see cref="TestCluster"/> has logged.</summary>
/// <param name="At">When, since the beginning of the cluster.</param>
/// <param name="Member">The member that logged it.</param>
/// <param name="Level">The log level.</param>
/// <param name="EventId">Its number, such as 1001 for a won leadership.</param>
/// <param name="Message">The rendered message.</param>
public sealed record TestLogLine(TimeSpan At, string Member, LogLevel Level, int EventId, string Message)
{
    /// <summary>Formats the entry as one line.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{At:c} {Member} {Level} {EventId} {Message}");
}
