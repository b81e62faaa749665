using System.Globalization;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Rows;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>What has to be known of a server to read its log. Collation ids differ by flavor and version.</summary>
internal sealed record ServerFacts(
    ServerInfo Info, string Uuid, bool HasChecksums, IReadOnlyDictionary<int, CharacterSet?> Collations)
{
    private const string Variables = "SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'server_id', "
        + "'server_uuid', 'log_bin', 'binlog_format', 'binlog_checksum', 'gtid_mode', 'gtid_domain_id', "
        + "'rpl_semi_sync_master_enabled', 'rpl_semi_sync_source_enabled')";

    /// <summary>Asks the server, and refuses one whose log cannot be read with these options.</summary>
    public static async Task<ServerFacts> ReadAsync(
        PacketChannel channel, BinlogOptions options, CancellationToken cancellation)
    {
        // A global limit would cut the answers short, and a forced character set would recode them.
        await channel.QueryAsync("SET NAMES utf8mb4, sql_select_limit = 65535, sql_big_selects = ON", cancellation)
            .ConfigureAwait(false);
        List<string?[]> rows = await channel.QueryAsync(Variables, cancellation).ConfigureAwait(false);
        string Get(string name) => rows.Find(row => name.Equals(row[0], StringComparison.Ordinal))?[^1] ?? "";

        bool isMariaDb = Get("gtid_domain_id").Length > 0;
        string digits = string.Concat(Get("version").TakeWhile(one => one is '.' or (>= '0' and <= '9'))).TrimEnd('.');
        var info = new ServerInfo(
            isMariaDb ? ServerFlavor.MariaDb : ServerFlavor.MySql,
            Version.TryParse(digits, out Version? version) ? version : throw BinlogException.Corrupt("no version"),
            (uint)Number(Get("server_id")),
            isMariaDb || Get("gtid_mode") is "ON");
        Check(info, options, Get);

        string table = isMariaDb && version >= new Version(10, 10)
            ? "COLLATION_CHARACTER_SET_APPLICABILITY"
            : "COLLATIONS";
        string sql = $"SELECT ID, CHARACTER_SET_NAME FROM information_schema.{table} WHERE ID > 0";
        Dictionary<int, CharacterSet?> collations = [];
        foreach (string?[] row in await channel.QueryAsync(sql, cancellation).ConfigureAwait(false))
        {
            collations[(int)Number(row[0])] = CharacterSet.FromName(row[^1]);
        }

        return new(info, Get("server_uuid"), Get("binlog_checksum") is "CRC32", collations);
    }

    /// <summary>The present end of the log.</summary>
    public async Task<BinlogCheckpoint> EndAsync(PacketChannel channel, CancellationToken cancellation)
    {
        bool isMySql = Info.Flavor == ServerFlavor.MySql;
        string sql = isMySql && Info.Version >= new Version(8, 2) ? "SHOW BINARY LOG STATUS" : "SHOW MASTER STATUS";
        if (await channel.QueryAsync(sql, cancellation).ConfigureAwait(false) is not [[{ } file, _, ..] status])
        {
            throw BinlogException.Corrupt("the status of the log is empty");
        }

        var position = new BinlogPosition(file, Number(status[1]));
        string? gtids = status[^1];
        if (!isMySql)
        {
            string name = Convert.ToHexString(System.Text.Encoding.UTF8.GetBytes(file));
            gtids = (await channel.QueryAsync($"SELECT BINLOG_GTID_POS(X'{name}', {position.Offset})", cancellation)
                .ConfigureAwait(false)).FirstOrDefault()?[0];
        }

        return !Info.HasGtids ? new(position, null)
            : GtidSet.TryParse(Info.Flavor, gtids, out GtidSet? set) ? new(position, set)
            : throw BinlogException.Corrupt($"the GTID set at {position} cannot be read");
    }

    private static void Check(ServerInfo info, BinlogOptions options, Func<string, string> get)
    {
        if (get("log_bin") is not "ON")
        {
            throw new BinlogException(BinlogErrorKind.BinlogOff, ServerErrors.Advice(BinlogErrorKind.BinlogOff));
        }

        if (get("binlog_format") is not ("ROW" or "") and string format)
        {
            throw new BinlogException(
                BinlogErrorKind.NotRowFormat,
                $"binlog_format is {format}, so the log lacks rows. Run SET GLOBAL binlog_format = 'ROW'; set it in "
                    + "the server's configuration too, and reconnect the applications.");
        }

        if (info.ServerId == options.ServerId)
        {
            throw new BinlogException(
                BinlogErrorKind.ServerIdTaken, $"The server id {info.ServerId} is the server's own. Choose another.");
        }

        if (options.SemiSync && get("rpl_semi_sync_master_enabled") + get("rpl_semi_sync_source_enabled") is not "ON")
        {
            string side = info.Flavor == ServerFlavor.MySql ? "source" : "master";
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
