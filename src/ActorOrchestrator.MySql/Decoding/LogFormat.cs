using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Decoding;

/// <summary>What depends on the release that has written a file of the log. After an upgrade that is not the release
/// which sends it.</summary>
/// <param name="Flavor">Of the server.</param>
/// <param name="Version">From the file's format description event.</param>
internal sealed record LogFormat(ServerFlavor Flavor, Version Version)
{
    private const int VersionBytes = 50;
    private const int Utf8GeneralCi = 45;

    /// <summary>Whether YEAR counts among the numbers whose signs a table map lists.</summary>
    public bool HasSignOfYear => Flavor is ServerFlavor.MariaDb || Version >= new Version(8, 0, 22);

    /// <summary>Whether SELECT shows a DOUBLE in a document as 1 rather than 1.0.</summary>
    public bool ShowsWholeDoubles => Flavor is ServerFlavor.MySql && Version < new Version(8, 0, 4);

    /// <summary>Whether <c>explicit_defaults_for_timestamp</c> is among the flags of a statement.</summary>
    public bool HasTimestampFlag => Flavor is ServerFlavor.MariaDb && Version is { Major: > 10 }
        or { Major: 10, Minor: >= 10 } or { Major: 10, Minor: 9, Build: >= 2 } or { Major: 10, Minor: 8, Build: >= 4 }
        or { Major: 10, Minor: 7, Build: >= 5 } or { Major: 10, Minor: 6, Build: >= 9 }
        or { Major: 10, Minor: 5, Build: >= 17 };

    /// <summary>The id of the collation that utf8mb4 always has in this release; null if that is a setting.</summary>
    public int? Utf8Collation => Flavor is ServerFlavor.MySql && Version.Major < 8 ? Utf8GeneralCi : null;

    /// <summary>Reads a format description event.</summary>
    public static LogFormat Read(ByteReader body, ServerFlavor flavor)
    {
        body.Take(2);
        string digits = string.Concat(body.Text(VersionBytes).TakeWhile(one => one is '.' or (>= '0' and <= '9')));
        return Version.TryParse(digits.TrimEnd('.'), out Version? version)
            ? new LogFormat(flavor, version)
            : throw BinlogException.Corrupt("a file of the log does not name the release that has written it");
    }
}
