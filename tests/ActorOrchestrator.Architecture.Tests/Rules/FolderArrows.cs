using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>Inside the core, a folder uses only the folders before it.</summary>
internal static partial class FolderArrows
{
    public const string Core = "src/ActorOrchestrator/";

    /// <summary>What users see, what decides, what runs, hosting. The root holds limits and the list of errors.
    /// </summary>
    private static readonly ImmutableArray<string> Order =
    [
        "Api/Catalogue", "", "Api/Keys", "Api/Snapshots", "Api/Patches", "Api/Leading", "Api/Reactors", "Api/Options",
        "Api/Commands",
        "Deciding/Pacing", "Deciding/Campaign", "Deciding/Orders", "Deciding/Watcher", "Deciding/State",
        "Deciding/Reactor", "Deciding/Txn",
        "Running/Loops", "Running/Protocols", "Running/Diagnostics", "Running/Context", "Running/Campaign",
        "Running/Watcher", "Running/State", "Running/Reactor", "Running/Txn", "Running/Tree", "Running/Root",
        "Running/Actors",
        "Hosting",
    ];

    public static IEnumerable<string> Violations(ImmutableArray<SourceFile> sources)
    {
        ILookup<string, SourceFile> homes = sources
            .SelectMany(source => Declaration.Matches(CodeOf(source)), (source, type) => (source, type))
            .ToLookup(one => one.type.Groups["name"].Value, one => one.source, StringComparer.Ordinal);
        foreach (SourceFile source in sources)
        {
            int rank = Order.IndexOf(FolderOf(source));
            IEnumerable<string> found = rank < 0
                ? [$"{source.Path}: give the folder {FolderOf(source)} its place in {nameof(FolderArrows)}."]
                : from name in Name.Matches(CodeOf(source)).Select(word => word.Value).Distinct()
                  from home in homes[name]
                  where Order.IndexOf(FolderOf(home)) > rank && Sees(source, home)
                  select $"{source.Path}: uses {name} of {FolderOf(home)}, which comes later.";
            foreach (string violation in found.Distinct())
            {
                yield return violation;
            }
        }
    }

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
