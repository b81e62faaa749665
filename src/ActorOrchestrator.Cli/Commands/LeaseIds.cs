using System.Globalization;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>Ids of leases, which etcdctl writes and reads in hexadecimal digits.</summary>
internal static class LeaseIds
{
    /// <summary>As etcdctl writes it; null for no lease.</summary>
    public static string? Text(long lease) => lease == 0 ? null : lease.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Reads one.</summary>
    /// <exception cref="CliException">It is none.</exception>
    public static long Parse(string text) =>
        long.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out long lease)
            ? lease
            : throw CliException.Usage(
                "AO-CLI-9003", $"'{text}' is not a lease id.", "Use an id from ao lease list.");
}
