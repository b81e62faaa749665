using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>Inside the core, a folder uses only the folders before it.</summary>
/// <remarks>
/// In <c>Running/</c> an actor, its loop and its protocol share a folder, but not a layer. Messages go both ways
/// between loops, so all protocols rank before all loops. <c>LoopActor</c> starts every actor and is the base class of
/// each, so all actors rank with it, after the loops. A loop is used only in its own folder: others start it by its
/// spec and talk to it by its protocol.
/// </remarks>
internal static partial class FolderArrows
{
    public const string Core = "src/ActorOrchestrator/";

    private const string Protocols = "Running/*/*Protocol.cs";
    private const string Actors = "Running/Actors";

    /// <summary>What users see, what decides, what runs, hosting. The root holds limits and the list of errors.
    /// </summary>
    private static readonly ImmutableArray<string> Order =
    [
        "Api/Catalogue", "", "Api/Keys", "Api/Snapshots", "Api/Patches", "Api/Leading", "Api/Reactors", "Api/Jobs",
        "Api/Schedules", "Api/Workloads", "Api/Options", "Api/Commands", "Operations",
        "Deciding/Pacing", "Deciding/Campaign", "Deciding/Orders", "Deciding/Watcher", "Deciding/State",
        "Deciding/Reactor", "Deciding/Txn", "Deciding/Forwarding", "Deciding/Jobs", "Deciding/Durable",
        "Deciding/Schedules",
        "Running/Mailbox", "Running/Loops", Protocols, "Running/Diagnostics", "Running/Context", "Running/Campaign",
        "Running/Watcher", "Running/Mirror", "Running/State", "Running/Reactor", "Running/Txn", "Running/Tree",
        "Running/Jobs", "Running/Schedules", "Running/Root", "Running/Monitoring",
        Actors,
        "Hosting",
    ];

    public static IEnumerable<string> Violations(ImmutableArray<SourceFile> sources)
    {
        ILookup<string, SourceFile> homes = sources
            .SelectMany(source => Declaration.Matches(CodeOf(source)), (source, type) => (source, type))
            .ToLookup(one => one.type.Groups["name"].Value, one => one.source, StringComparer.Ordinal);
        foreach (SourceFile source in sources)
        {
            IEnumerable<string> found = !Order.Contains(FolderOf(source))
                ? [$"{source.Path}: give the folder {FolderOf(source)} its place in {nameof(FolderArrows)}."]
                : from name in Name.Matches(CodeOf(source)).Select(word => word.Value).Distinct()
                  from home in homes[name]
                  let why = WhyForbidden(source, name, home)
                  where why is not null && Sees(source, home)
                  select $"{source.Path}: uses {name} of {FolderOf(home)}, {why}.";
            foreach (string violation in found.Distinct())
            {
                yield return violation;
            }
        }
    }

    private static string? WhyForbidden(SourceFile source, string name, SourceFile home)
    {
        if (Order.IndexOf(LayerOf(home)) > Order.IndexOf(LayerOf(source)))
        {
            return "which comes later";
        }

        bool isLoop = IsRunning(home) && name is not "Loop" && name.EndsWith("Loop", StringComparison.Ordinal);
        if (isLoop && !FolderOf(home).Equals(FolderOf(source), StringComparison.Ordinal))
        {
            return "which other folders know only by its spec and its protocol";
        }

        return null;
    }

    private static string LayerOf(SourceFile source) => source.Name switch
    {
        _ when !IsRunning(source) => FolderOf(source),
        var name when name.EndsWith("Protocol.cs", StringComparison.Ordinal) => Protocols,
        var name when name.EndsWith("Actor.cs", StringComparison.Ordinal) => Actors,
        _ => FolderOf(source),
    };

    private static bool IsRunning(SourceFile source) =>
        source.Path.StartsWith($"{Core}Running/", StringComparison.Ordinal);

    private static string FolderOf(SourceFile source) => string.Join('/', source.Path[Core.Length..].Split('/')[..^1]);

    // A word means a type only where its namespace is known: the root's everywhere, others where they are named.
    private static bool Sees(SourceFile source, SourceFile home) =>
        home.Says("namespace ActorOrchestrator;")
        || CodeOf(source).Contains(FolderOf(home).Replace('/', '.'), StringComparison.Ordinal);

    private static string CodeOf(SourceFile source) => Prose.Replace(string.Join('\n', source.Lines), "");

    [GeneratedRegex("""//.*|"([^"\\\n]|\\.)*["]""", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Prose { get; }

    [GeneratedRegex(
        @"^(public|internal) ([a-z]+ )+(?<name>[A-Z]\w+)", RegexOptions.ExplicitCapture | RegexOptions.Multiline, 1000)]
    private static partial Regex Declaration { get; }

    [GeneratedRegex(@"\b[A-Z]\w+", RegexOptions.ExplicitCapture, 1000)]
    private static partial Regex Name { get; }
}
