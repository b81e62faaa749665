using System.Text.RegularExpressions;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Kafka;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>Which cluster of captures the settings mean: each has its keys below <c>/cdc/NAME/</c>. Pure.</summary>
internal static partial class CaptureRoot
{
    /// <summary>Those without <c>--root</c>.</summary>
    public static FeedKeys Default { get; } = new("default");

    /// <summary>The sinks that <c>ao</c> has.</summary>
    public static ImmutableDictionary<string, Func<SinkContext, IChangeSink>> Sinks { get; } =
        CaptureScope.BuiltIn.Add(SinkSpec.Kafka, KafkaSink.Factory());

    [GeneratedRegex("^/cdc/(?<name>[a-z0-9][a-z0-9-]{0,62})/$", RegexOptions.CultureInvariant, 1_000)]
    private static partial Regex Form { get; }

    /// <exception cref="CliException">AO-CLI-9004: no captures can be there.</exception>
    public static FeedKeys Required(Settings settings) => !settings.IsRootGiven ? Default
        : Form.Match($"{settings.Root}") is { Success: true } match ? new FeedKeys(match.Groups["name"].Value)
        : throw CliException.Usage(
            "AO-CLI-9004", $"root is {settings.Root}, but feeds keep their keys under /cdc/NAME/.",
            "Use --root /cdc/NAME/; a name has 1 to 63 characters from a-z, 0-9 and -.");
}
