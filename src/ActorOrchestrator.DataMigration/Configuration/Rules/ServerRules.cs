using ActorOrchestrator.DataMigration.Configuration.Reading;
using ActorOrchestrator.MySql;
using ActorOrchestrator.MySql.Connecting;

namespace ActorOrchestrator.DataMigration.Configuration.Rules;

/// <summary>What the description of a server needs, and what it says in vain.</summary>
internal static class ServerRules
{
    private const long PacketBytesMin = 1_024;
    private const long PacketBytesMax = 1 << 30;

    public static void Check(string path, DatabaseServer server, Findings findings)
    {
        // Not quoted: a URL in its place may hold a password.
        if (Uri.CheckHostName(server.Host) is UriHostNameType.Unknown || server.Host.StartsWith('['))
        {
            findings.Add(
                $"{path}.host", "AO-CFG-4130", "is not one host name or IP address.",
                "Write host: db1, and the port under port:.");
        }

        if (server.Port is < 1 or > ushort.MaxValue)
        {
            findings.Add($"{path}.port", "AO-CFG-4130", $"is {server.Port}.", "Write 1 to 65535.");
        }

        if (server.MaxAllowedPacket is not (0 or (>= PacketBytesMin and <= PacketBytesMax)))
        {
            findings.Add(
                $"{path}.max-allowed-packet", "AO-CFG-4130", $"is {server.MaxAllowedPacket}.",
                $"Write {PacketBytesMin} to {PacketBytesMax} bytes, or 0 for the server's limit.");
        }

        try
        {
            _ = server.ReadTls();
        }
        catch (BinlogException invalid)
        {
            string field = server.Tls is null ? "security.verify-host" : "tls";
            findings.Add($"{path}.{field}", "AO-CFG-4130", "cannot be used.", invalid.Detail);
        }

        foreach (string name in server.Session.Keys.Where(name => !IsVariable(name)))
        {
            findings.Add(
                $"{path}.session.{name}", "AO-CFG-4130", "is not the name of a system variable.",
                "Use letters, digits and _.");
        }
    }

    public static IEnumerable<IdleField> Idle(string path, DatabaseServer? server)
    {
        if (server is { Tls: null } && TlsPolicy.IsLoopback(server.Host)
            && new KeptFields(server.Unknown).IsSet("security"))
        {
            yield return new($"{path}.security", "without ssl-ca or tls, TLS is not used on loopback");
        }

        if (new KeptFields(server?.Security?.Unknown).IsSet("cert-allowed-cn"))
        {
            yield return new($"{path}.security.cert-allowed-cn", "verify-host compares the certificate with host");
        }

        foreach (string name in server?.Session.Keys ?? [])
        {
            if (SessionVariables.IsReserved(name) || SessionVariables.IsTiDbs(name))
            {
                yield return new(
                    $"{path}.session.{name}",
                    SessionVariables.IsTiDbs(name)
                        ? "such variables are only sent to TiDB"
                        : "the task sets it itself, to keep values exact");
            }
        }
    }

    private static bool IsVariable(string name) =>
        name is not "" && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '_');
}

/// <summary>A field without effect.</summary>
/// <param name="Path">Such as <c>loaders.global.dir</c>.</param>
/// <param name="Why">A clause without a full stop.</param>
internal readonly record struct IdleField(string Path, string Why)
{
    /// <summary>One sentence for each reason.</summary>
    public static IEnumerable<string> Sentences(IEnumerable<IdleField> fields) => fields.Distinct()
        .GroupBy(one => one.Why, one => one.Path, StringComparer.Ordinal)
        .Select(same => $"{string.Join(", ", same)} {(same.Skip(1).Any() ? "have" : "has")} no effect: {same.Key}.");
}
