using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.MySql.Wire;

/// <summary>Turns the server's error packets into kinds, each with what to do.</summary>
internal static class ServerErrors
{
    /// <summary>Every failure of a dump has this number; only the text tells them apart.</summary>
    private const int DumpFailed = 1236;

    public static BinlogException Of(byte[] packet)
    {
        var reader = new ByteReader(packet.AsMemory(1));
        int number = (int)reader.Little(2);
        string text = reader.RestText();
        text = text is ['#', _, _, _, _, _, .. string rest] ? rest : text;
        BinlogErrorKind kind = number switch
        {
            // Wrong password or host; expired password; locked account.
            1044 or 1045 or 1130 or 1698 or 1820 or 1862 or 3118 or 4151 => BinlogErrorKind.AccessDenied,
            _ when Login.IsMethodRefused(number) => BinlogErrorKind.LoginUnsupported,
            1227 => BinlogErrorKind.MissingPrivilege,
            3159 => BinlogErrorKind.TlsFailed,
            4052 => BinlogErrorKind.ServerIdTaken,

            // Too many connections; shutdown; network; killed.
            1040 or 1203 or 1226 or 1053 or 1152 or (>= 1158 and <= 1161) or 1317 or 1927 or 3169 or 4031 =>
                BinlogErrorKind.ConnectionLost,
            DumpFailed => KindOfDump(text),
            _ => BinlogErrorKind.ServerError,
        };
        return new(kind, $"{Advice(kind)} The server says ({number}): {text}")
        {
            ServerError = number,
            ServerText =
                string.Concat(text.Take(Limits.MessageCharsMax).Select(one => char.IsControl(one) ? ' ' : one)),
        };
    }

    private static BinlogErrorKind KindOfDump(string text)
    {
        bool Says(params string[] phrases) =>
            Array.Exists(phrases, phrase => text.Contains(phrase, StringComparison.OrdinalIgnoreCase));

        return Says("same server_uuid", "same server_id") ? BinlogErrorKind.ServerIdTaken
            : Says("purged", "not find first log file", "not find next log") ? BinlogErrorKind.LogPurged
            : Says("not open") && Says("binary log is") ? BinlogErrorKind.BinlogOff
            : Says("my_net_write", "net_flush") ? BinlogErrorKind.ConnectionLost
            : BinlogErrorKind.InvalidStart;
    }

    public static string Advice(BinlogErrorKind kind) => kind switch
    {
        BinlogErrorKind.AccessDenied => "Access denied. Check the user, the password and the account's TLS rules.",
        BinlogErrorKind.MissingPrivilege =>
            "The user may not read the binary log. Run: GRANT REPLICATION SLAVE, REPLICATION CLIENT ON *.* TO USER;",
        BinlogErrorKind.LoginUnsupported => $"The account's login method cannot be used. {Login.SupportedMethods}",
        BinlogErrorKind.TlsFailed => "The server requires TLS. Turn it on for this connection.",
        BinlogErrorKind.ServerIdTaken => "Another replica uses this server id. Give each one an id of its own.",
        BinlogErrorKind.ConnectionLost => "The server ended the connection. Check that it is running.",
        BinlogErrorKind.LogPurged => "The binary log for this position was purged, or never existed. Make a new full "
            + "copy, and raise binlog_expire_logs_seconds (on RDS and Aurora: binlog retention hours).",
        BinlogErrorKind.BinlogOff => "The binary log is off. Restart the server with --log-bin --binlog-format=ROW.",
        BinlogErrorKind.InvalidStart =>
            "The server cannot read its log from this position. Check that the position belongs to this server.",
        _ => "The server refused a request.",
    };
}
