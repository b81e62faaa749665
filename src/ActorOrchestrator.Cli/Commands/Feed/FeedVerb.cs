using System.CommandLine;
using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.ChangeCapture.Commands;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Running;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Feed;

/// <summary>What the verbs of <c>ao feed</c> share.</summary>
internal abstract class FeedVerb(string name, string what, string example) : Verb(name, what, example)
{
    /// <summary>The noun with its verbs.</summary>
    public static Command Tree() =>
        new("feed", "Changefeeds: stream the changes of a database to Kafka, a webhook or files.")
    {
        new FeedRun(), new FeedCheck(), new FeedTail(), new FeedApply(), new FeedList(), new FeedShow(),
        new FeedPause(), new FeedResume(), new FeedSnapshot(), new FeedExclude(), new FeedRemove(), new FeedImport(),
    };

    /// <inheritdoc/>
    public sealed override Task<int> RunAsync(Call call, CancellationToken stop) =>
        RunAsync(call, CaptureRoot.Required(call.Settings), stop);

    /// <exception cref="FeedException">AO-CAP-8100.</exception>
    protected static ImmutableArray<FeedDefinition> Load(Call call, params IEnumerable<string> files)
    {
        ImmutableArray<FeedDefinition> feeds =
            [.. files.Select(file => FeedDefinition.Load(Path.GetFullPath(file, Path.GetFullPath(call.Shell.Folder))))];
        return feeds.GroupBy(feed => feed.Name, StringComparer.Ordinal)
            .FirstOrDefault(same => same.Skip(1).Any()) is { } twice
            ? throw CliException.Usage("AO-CAP-8100", $"Two files have the name {twice.Key}.")
            : feeds;
    }

    /// <summary>Tables use the same words as for jobs and tasks; output for programs keeps the released values.
    /// </summary>
    protected static StateWord StateOf(FeedView feed) => new(FeedStateText.Of(feed.State), Values.Word(feed.State));

    /// <summary>Lends a probe for a feed, with its secrets from this shell.</summary>
    protected static async Task<T> ProbeAsync<T>(
        Call call, FeedKeys keys, FeedDefinition feed, Func<FeedProbe, Task<T>> use)
    {
        FeedSpec spec = feed.Resolve(call.Shell.Variable);
        await using IEtcdClient etcd = call.Connect();
        var scope = new CaptureScope(keys, etcd, call.Shell.Time) { Sinks = CaptureRoot.Sinks };
        return await use(new FeedProbe(scope, spec));
    }

    /// <summary>Warns of what a check lets pass, and refuses the rest at once.</summary>
    /// <exception cref="CliException">With the code of the first error.</exception>
    protected static void Require(Call call, FeedDefinition feed, ILookup<bool, Finding> byPassing)
    {
        foreach (Finding warning in byPassing[true])
        {
            call.Shell.Error.WriteLine(UserText.Escape($"Warning: {warning}"));
        }

        if (byPassing[false].ToArray() is [var first, ..] errors)
        {
            throw new CliException(
                first.Code, $"The feed {feed.Name} cannot run ({errors.Length} to fix).",
                "Fix the listed problems, and try again.", details: [.. errors.Select(error => $"{error}")]);
        }
    }

    protected abstract Task<int> RunAsync(Call call, FeedKeys keys, CancellationToken stop);
}
