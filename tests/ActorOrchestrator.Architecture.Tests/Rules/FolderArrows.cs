using System.Text.RegularExpressions;

namespace ActorOrchestrator.Architecture.Tests.Rules;

/// <summary>Inside the core, a subject uses only the subjects before it, and decisions use nothing that runs.</summary>
/// <remarks><c>docs/contributing/core.md</c> explains the rules.</remarks>
internal static partial class FolderArrows
{
    public const string Core = "src/ActorOrchestrator/";

    private const string Context = "Context";

    private static readonly ImmutableArray<string> Order =
    [
        "Runtime", "Keys", "Campaign", "Reactors", "Commits", "Activations", "Inboxes", "Messaging", "Jobs",
        "Schedules", "Entities", "Monitoring", "Configuration", "Hosting",
    ];

    // Every subject sees the context, so a use from there would show these to all.
    private static readonly ImmutableArray<string> HiddenFromContext =
        ["Messaging", "Jobs", "Configuration", "Hosting"];

    public static IEnumerable<string> Violations(ImmutableArray<SourceFile> sources)
    {
        Use[] uses = [.. UsesOf(sources)];
        HashSet<string> running = FindRunning(sources, uses);
        IEnumerable<string> unplaced =
            from source in sources
            where SubjectOf(source) is not Context && !Order.Contains(SubjectOf(source))
            select $"{source.Path}: give the folder {SubjectOf(source)} its place in {nameof(FolderArrows)}.";
        IEnumerable<string> forbidden =
            from use in uses
            let why = WhyForbidden(use, running)
            where why is not null
            select $"{use.Source.Path}: uses {use.Type} of {FolderOf(use.Home)}, {why}.";
        return unplaced.Concat(forbidden).Distinct();
    }

    private static IEnumerable<Use> UsesOf(ImmutableArray<SourceFile> sources)
    {
        ILookup<string, SourceFile> homes = sources
            .SelectMany(source => Declaration.Matches(CodeOf(source)), (source, type) => (source, type))
            .ToLookup(one => one.type.Groups["name"].Value, one => one.source, StringComparer.Ordinal);
        return from source in sources
               let code = CodeOf(source)
               from name in Name.Matches(code).Select(word => word.Value).Distinct()
               from home in homes[name]
               where !ReferenceEquals(home, source) && Sees(code, home)
               select new Use(source, name, home);
    }

    /// <returns>The paths of the files that reach messages, etcd or telemetry, directly or through others.</returns>
    private static HashSet<string> FindRunning(ImmutableArray<SourceFile> sources, Use[] uses)
    {
        HashSet<string> running = new(StringComparer.Ordinal);
        string[] found = [.. sources.Where(DoesIo).Select(source => source.Path)];
        while (found.Length > 0)
        {
            running.UnionWith(found);
            found =
            [
                .. from use in uses
                   where running.Contains(use.Home.Path) && !running.Contains(use.Source.Path)
                   where !IsDecision(use.Source) && !IsProtocol(use.Source) && !IsOptions(use.Source)
                   select use.Source.Path,
            ];
        }

        return running;
    }

    // The others reach these through types of the core.
    private static bool DoesIo(SourceFile source) => source.Name is "IPeer.cs"
        || source.Path.Contains("/Telemetry/", StringComparison.Ordinal)
        || (!IsDecision(source) && EtcdClientType.IsMatch(CodeOf(source)) && !IsOptions(source));

    // Options only name what is to be used.
    private static bool IsOptions(SourceFile source) => FolderOf(source) is "Context/Options";

    private static string? WhyForbidden(Use use, HashSet<string> running)
    {
        (SourceFile source, string type, SourceFile home) = use;
        if (ComesLater(home, source))
        {
            return "which comes later";
        }

        bool isInternalProtocol = IsProtocol(home) && !IsPublic(home);
        bool runs = running.Contains(home.Path);
        bool isHandle = type is "IPeer" or "ExtraLeases";
        if ((IsDecision(source) && (runs || isInternalProtocol)) || (IsProtocol(source) && runs && !isHandle))
        {
            return "which is not pure";
        }

        bool isLoop = type is not "Loop" && type.EndsWith("Loop", StringComparison.Ordinal);
        if (isLoop && !FolderOf(home).Equals(FolderOf(source), StringComparison.Ordinal))
        {
            return "which other folders know only by its spec and its protocol";
        }

        bool mayStartActors = IsActor(source) || FolderOf(source) is "Hosting" or "Activations/Actors";
        return IsActor(home) && !mayStartActors ? "which only actors and hosting start" : null;
    }

    private static bool ComesLater(SourceFile home, SourceFile source)
    {
        if (SubjectOf(source) is Context)
        {
            return HiddenFromContext.Contains(SubjectOf(home));
        }

        // LoopActor is the base class of every actor, and also starts each of them.
        return source.Name is not "LoopActor.cs" && Order.IndexOf(SubjectOf(home)) > Order.IndexOf(SubjectOf(source));
    }

    private static bool IsDecision(SourceFile source) =>
        source.Path.Contains("/Decisions/", StringComparison.Ordinal) || SubjectOf(source) is "Keys";

    private static bool IsProtocol(SourceFile source) => source.Name.EndsWith("Protocol.cs", StringComparison.Ordinal);

    private static bool IsActor(SourceFile source) => source.Name.EndsWith("Actor.cs", StringComparison.Ordinal);

    private static bool IsPublic(SourceFile source) => source.Says("namespace ActorOrchestrator;");

    // The root has only the limits and the list of errors.
    private static string SubjectOf(SourceFile source) =>
        FolderOf(source) is "" ? "Runtime" : FolderOf(source).Split('/')[0];

    // Decisions have the namespace of their parent.
    private static string FolderOf(SourceFile source) =>
        string.Join('/', source.Path[Core.Length..].Split('/')[..^1].Where(folder => folder is not "Decisions"));

    // A word means a type only where its namespace is known: the root's everywhere, others where they are named.
    private static bool Sees(string code, SourceFile home)
    {
        string space = FolderOf(home).Replace('/', '.');
        return code.Contains($"ActorOrchestrator.{space}", StringComparison.Ordinal)
            || code.Contains($"{space}.{home.Name.Split('.')[0]}", StringComparison.Ordinal) || IsPublic(home);
    }

    private static string CodeOf(SourceFile source) => Prose.Replace(string.Join('\n', source.Lines), "");

    [GeneratedRegex("""//.*|"([^"\\\n]|\\.)*["]""", RegexOptions.ExplicitCapture)]
    private static partial Regex Prose { get; }

    [GeneratedRegex(
        @"^(public|internal) ([a-z]+ )+(?<name>[A-Z]\w+)", RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Declaration { get; }

    // A member may be named like a type. This leaves out those that follow a built-in type, and those of enums.
    [GeneratedRegex(
        @"(?<!\b(long|int|bool|string|void) )\b[A-Z]\w+\b(?!(?<=\n +\w+),\n)", RegexOptions.ExplicitCapture)]
    private static partial Regex Name { get; }

    [GeneratedRegex(@"\bI?EtcdClient\b", RegexOptions.ExplicitCapture)]
    private static partial Regex EtcdClientType { get; }

    private sealed record Use(SourceFile Source, string Type, SourceFile Home);
}
