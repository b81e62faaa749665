using System.Text.Json.Serialization;

namespace ActorOrchestrator.DataMigration.Keys;

/// <summary>The oldest part of the source's binlog that a subtask still has to read.</summary>
/// <param name="WrittenAt">When the source wrote it at the earliest, Unix milliseconds.</param>
/// <param name="RetentionSeconds">How long the source keeps its binlog.</param>
internal sealed record NeededBinlog(long WrittenAt, long RetentionSeconds)
{
    [JsonIgnore]
    public DateTimeOffset ExpiresAt => DateTimeOffset.FromUnixTimeMilliseconds(WrittenAt).AddSeconds(RetentionSeconds);

    /// <returns>Null if the subtask needs no old binlog, or if its age or the retention is unknown.</returns>
    public static NeededBinlog? Of(ReportRecord report) => report is
    {
        Stage: not Stage.Finished, Figures.IsCaughtUp: false, LastEventAt: > 0,
        Figures.BinlogRetentionSeconds: > 0 and <= uint.MaxValue and long seconds,
    }
        ? new NeededBinlog(report.LastEventAt, seconds)
        : null;

    /// <summary>Whether more than half of the retention is used up.</summary>
    public bool IsAtRisk(DateTimeOffset now) => (ExpiresAt - now).TotalSeconds * 2 < RetentionSeconds;
}
