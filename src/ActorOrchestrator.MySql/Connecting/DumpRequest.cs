using System.Text;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Connecting;

/// <summary>What a replica sends to get the log.</summary>
internal static class DumpRequest
{
    private const byte DumpByPosition = 0x12;
    private const byte RegisterReplica = 0x15;
    private const byte DumpByGtid = 0x1e;
    private const uint DoNotWait = 1;
    private const uint WideHeartbeats = 2;
    private const uint ThroughGtid = 4;

    public static string Settings(BinlogOptions options, ServerFacts server, BinlogCheckpoint start)
    {
        string checksum = server.HasChecksums ? "CRC32" : "NONE";
        long period = options.HeartbeatPeriod.Ticks * TimeSpan.NanosecondsPerTick;

        // MySQL ends an older connection with the same UUID, as MariaDB does for the same server id.
        string uuid = $"616f6269-6e6c-4f67-8000-{options.ServerId:x12}";

        // The write time-out lets the caller pause, for a long ALTER for instance, without losing the connection.
        return $"SET @master_binlog_checksum = '{checksum}', @source_binlog_checksum = '{checksum}', "
            + $"@master_heartbeat_period = {period}, @source_heartbeat_period = {period}, "
            + $"@slave_uuid = '{uuid}', @replica_uuid = '{uuid}', @mariadb_slave_capability = 4, "
            + "@@session.net_write_timeout = 3600"
            + (options.SemiSync ? ", @rpl_semi_sync_slave = 1, @rpl_semi_sync_replica = 1" : "")
            + (start.Gtids is MariaDbGtidSet set ? $", @slave_connect_state = '{set}'" : "");
    }

    public static byte[] Register(BinlogOptions options) =>
        [RegisterReplica, .. Little.Bytes(options.ServerId, 4), .. new byte[13]];

    public static byte[] Dump(BinlogOptions options, ServerInfo server, BinlogCheckpoint start)
    {
        if (start.Gtids is { } gtids && (gtids.Flavor != server.Flavor || !server.HasGtids))
        {
            throw new BinlogException(
                BinlogErrorKind.InvalidStart,
                gtids.Flavor == server.Flavor
                    ? "The server's gtid_mode is not ON. Turn it on, or start by file and offset."
                    : $"The GTID set is for {gtids.Flavor}, but the server is {server.Flavor}. Check the address.");
        }

        uint flags = (options.StopAtEnd ? DoNotWait : 0) | (server.Flavor == ServerFlavor.MySql ? WideHeartbeats : 0);
        byte[] id = Little.Bytes(options.ServerId, 4);
        if ((start.Gtids as MySqlGtidSet)?.Encode() is { } set)
        {
            return
            [
                DumpByGtid, .. Little.Bytes(flags | ThroughGtid, 2), .. id, .. Little.Bytes(0, 4),
                .. Little.Bytes(4, 8), .. Little.Bytes((ulong)set.Length, 4), .. set,
            ];
        }

        (string file, long offset) = start switch
        {
            { Gtids: not null } => new BinlogPosition("", 4),
            { Position: { File.Length: > 0, Offset: >= 4 and <= uint.MaxValue } position } => position,
            _ => throw new BinlogException(
                BinlogErrorKind.InvalidStart,
                $"Cannot start at '{start}'. Give a GTID set, or a file and an offset from 4 bytes to 4 GiB."),
        };
        return
        [
            DumpByPosition, .. Little.Bytes((ulong)offset, 4), .. Little.Bytes(flags, 2), .. id,
            .. Encoding.UTF8.GetBytes(file),
        ];
    }
}
