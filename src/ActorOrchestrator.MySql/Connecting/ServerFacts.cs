using System.Globalization;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>What has to be known of a server to read its log. Collation ids differ by flavor and version.</summary>
internal sealed record ServerFacts(
    ServerInfo Info, string Uuid, bool HasChecksums, IReadOnlyDictionary<int, CharacterSet?> Collations)
{
    /// <summary>Asks the server, and refuses one whose log cannot be read with these options.</summary>
    public static async Task<ServerFacts> ReadAsync(
        PacketChannel channel, ServerProfile server, BinlogOptions options, CancellationToken cancellation)
    {
        Check(server, options);
        string table = server.IsMariaDb && server.Version >= new Version(10, 10)
            ? "COLLATION_CHARACTER_SET_APPLICABILITY"
            : "COLLATIONS";
        string sql = $"SELECT ID, CHARACTER_SET_NAME FROM information_schema.{table} WHERE ID > 0";
        Dictionary<int, CharacterSet?> collations = [];
        foreach (string?[] row in await channel.QueryAsync(sql, cancellation).ConfigureAwait(false))
        {
            collations[(int)Number(row[0])] = CharacterSet.FromName(row[^1]);
        }

        var info = new ServerInfo(server.Flavor, server.Version, (uint)server.Id, server.HasGtids);
        return new(info, server["server_uuid"], server["binlog_checksum"] is "CRC32", collations);
    }

    private static void Check(ServerProfile server, BinlogOptions options)
    {
        if (server.Version.Major is 0)
        {
            throw BinlogException.Corrupt("no version");
        }

        if (!server.HasLog)
        {
            throw new BinlogException(BinlogErrorKind.BinlogOff, ServerErrors.Advice(BinlogErrorKind.BinlogOff));
        }

        if (!server.LogsRows)
        {
            throw new BinlogException(BinlogErrorKind.NotRowFormat, server.AdviseChange("binlog_format", "ROW"));
        }

        if (server.Id == options.ServerId)
        {
            throw new BinlogException(
                BinlogErrorKind.ServerIdTaken, $"The server id {server.Id} is the server's own. Choose another.");
        }

        if (options.SemiSync
            && server["rpl_semi_sync_master_enabled"] + server["rpl_semi_sync_source_enabled"] is not "ON")
        {
            string side = server.IsMariaDb ? "master" : "source";
            throw new BinlogException(
                BinlogErrorKind.Unsupported,
                $"SemiSync is set, but the server does not use it. Run SET GLOBAL rpl_semi_sync_{side}_enabled = ON.");
        }
    }

    private static long Number(string? text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out long number)
            ? number
            : throw BinlogException.Corrupt("an answer lacks a number");
}
