using System.Globalization;

namespace ActorOrchestrator.EtcdServer;

/// <summary>Versions of etcd, as servers and clients write them: <c>3.6</c>, <c>3.6.17</c>, <c>3.7.0-rc.1</c>.
/// </summary>
internal static class EtcdVersion
{
    /// <summary>The release that this server answers as. Clients decide by it.</summary>
    public const string Current = "3.6.17";

    /// <summary>The version of a release's cluster and storage: <c>3.6.0</c> for <c>3.6.17</c>.</summary>
    public static string MinorOf(string version) => $"{string.Join('.', version.Split('.').Take(2))}.0";

    /// <summary>Whether a text names this release or a later one; false if it names none.</summary>
    public static bool IsAtLeast(string? version, int major, int minor) =>
        version?.Split('.') is [var first, var second, ..]
        && int.TryParse(first, CultureInfo.InvariantCulture, out int itsMajor)
        && int.TryParse(second, CultureInfo.InvariantCulture, out int itsMinor)
        && (itsMajor, itsMinor).CompareTo((major, minor)) >= 0;
}
