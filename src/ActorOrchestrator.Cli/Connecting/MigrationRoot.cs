using System.Text.RegularExpressions;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Which migration cluster a root belongs to: each has its keys below <c>/dm/NAME/</c>. Pure.</summary>
internal static partial class MigrationRoot
{
    /// <summary>The cluster of a root; null if no migration can be there.</summary>
    public static MigrationOptions? Of(KeyPrefix root) => Form.Match($"{root}") is { Success: true } match
        ? new MigrationOptions { Cluster = match.Groups["name"].Value }
        : null;

    /// <summary>The cluster of a root, for a member of it.</summary>
    /// <exception cref="CliException">AO-CLI-9004: no migration can be there.</exception>
    public static MigrationOptions Required(KeyPrefix root) => Of(root) ?? throw CliException.Usage(
        "AO-CLI-9004", $"root is {root}, but a migration cluster keeps its keys under /dm/NAME/.",
        "Use --root /dm/NAME/; a name has 1 to 32 characters from a-z, 0-9 and -.");

    [GeneratedRegex("^/dm/(?<name>[a-z0-9-]{1,32})/$", RegexOptions.CultureInvariant, 1_000)]
    private static partial Regex Form { get; }
}
