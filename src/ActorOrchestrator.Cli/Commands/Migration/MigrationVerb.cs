using System.CommandLine;
using System.Text.RegularExpressions;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.DataMigration;

namespace ActorOrchestrator.Cli.Commands.Migration;

/// <summary>A verb about a migration cluster.</summary>
internal abstract partial class MigrationVerb : Verb
{
    private readonly Option<string?> _cluster =
        Value<string?>("--cluster", "The migration cluster; 'default' if omitted.", "NAME");

    protected MigrationVerb(string name, string what, string example)
        : base(name, what, example) => Add(_cluster);

    /// <inheritdoc/>
    public sealed override async Task<int> RunAsync(Call call, CancellationToken stop)
    {
        MigrationOptions options = MigrationRoot.Of(call.Settings.Root) ?? new MigrationOptions();
        if (call.Arguments.GetValue(_cluster) is { } cluster)
        {
            options = ClusterName.IsMatch(cluster)
                ? options with { Cluster = cluster }
                : throw CliException.Usage(
                    "AO-CLI-9003", $"--cluster is '{cluster}'. Allowed: 1 to 32 characters from a-z, 0-9 and -.",
                    "Omit it, or use the cluster name that the members use.");
        }

        await using var store = new MigrationStore(call, options);
        return await RunAsync(call, store, stop);
    }

    /// <summary>Does it.</summary>
    protected abstract Task<int> RunAsync(Call call, MigrationStore store, CancellationToken stop);

    /// <summary>The timeout that the user has set; null for none. The default is meant for a call to etcd, and is too
    /// short to wait for a task.</summary>
    protected static TimeSpan? ExplicitTimeout(Call call) =>
        call.Settings.IsTimeoutGiven ? call.Settings.Timeout : null;

    /// <summary>Sources to choose from those of a task; all without it.</summary>
    protected static Option<string[]> SourcesOption(string what) => new("--source", "-s")
    {
        Description = what,
        HelpName = "SOURCE",
        DefaultValueFactory = _ => [],
    };

    [GeneratedRegex("^[a-z0-9-]{1,32}$", RegexOptions.CultureInvariant, 1_000)]
    private static partial Regex ClusterName { get; }
}
