using System.Globalization;
using System.Text.Json;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Positions;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Reads where people want a feed to start. Pure.</summary>
internal static class StartPosition
{
    /// <param name="typed">A revision, a GTID set, a position of a status, or the offset that Debezium stores.</param>
    /// <param name="isEtcd">Whether that is the source.</param>
    /// <returns>In the words of a checkpoint.</returns>
    /// <exception cref="FormatException">It is none of these.</exception>
    public static string Of(string typed, bool isEtcd)
    {
        if (isEtcd)
        {
            return long.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out _)
                ? typed
                : throw new FormatException($"'{typed}' is not a revision.");
        }

        string gtids = typed is ['{', ..] ? GtidsOf(typed) : typed[(typed.LastIndexOf('=') + 1)..];
        return gtids is not "" && (GtidSet.TryParse(ServerFlavor.MariaDb, gtids, out GtidSet? set)
            || GtidSet.TryParse(ServerFlavor.MySql, gtids, out set))
            ? $"{new BinlogCheckpoint(null, set)}"
            : throw new FormatException(
                $"'{typed}' is not a GTID set, such as 0-1-5 or 3e11fa47-71ca-11e1-9e33-c80aa9429562:1-5.");
    }

    /// <summary>They leave out the transaction that Debezium has sent last, so that is repeated, and none is lost.
    /// </summary>
    private static string GtidsOf(string offset)
    {
        try
        {
            var stored = JsonElement.Parse(offset);
            string Field(string name) => stored.TryGetProperty(name, out JsonElement value) ? $"{value}" : "";
            bool isDone = Field("snapshot_completed") is "True" or "true";
            if ((Field("snapshot") is not ("" or "False" or "false") && !isDone)
                || Field("incremental_snapshot_collections") is not ("" or "[]"))
            {
                throw new FormatException("This offset is from the middle of a snapshot. Let Debezium finish it.");
            }

            return Field("gtids") is not "" and var gtids
                ? gtids
                : throw new FormatException("This offset has no gtids, and a feed needs them.");
        }
        catch (JsonException wrong)
        {
            throw new FormatException($"This offset is not JSON: {wrong.Message}", wrong);
        }
    }
}
