using ActorOrchestrator.Context.Options;

namespace ActorOrchestrator.Configuration;

/// <summary>What must hold between options, reactors and keys, besides the bounds of each value. Pure.</summary>
internal static class OptionRules
{
    private const int MemberIdMax = 128;
    private const int BuildIdMax = 128;
    private const int ReservedSegmentsMax = 4;

    public static IEnumerable<OptionFault> FaultsOf(OrchestratorOptions options, bool hasClient) =>
        Whole(options, hasClient).Concat(Paths(options)).Concat(Prefixes(options));

    private static IEnumerable<OptionFault> Whole(OrchestratorOptions options, bool hasClient)
    {
        if (!hasClient && options.Etcd is null)
        {
            yield return new OptionFault(
                "AO-CFG-0008",
                "No etcd is chosen. Call o.UseConfiguredEtcd(), o.UseEtcd(\"http://127.0.0.1:2379\"), "
                    + "or o.UseEmbeddedEtcd().");
        }

        if ((options.Reactors.Count == 0 && !options.HasJobs) || options.Reactors.Count > Limits.Reactors)
        {
            yield return new OptionFault(
                "AO-CFG-0001",
                $"There are {options.Reactors.Count} reactors. Allowed: 1 to {Limits.Reactors}. "
                    + "Call o.AddReactor<MyReactor>(KeyPrefix.Of(\"/orders/\")).");
        }

        foreach (string name in Twice(options.Reactors.Select(reactor => reactor.Name)))
        {
            yield return new OptionFault(
                "AO-CFG-0005",
                $"Several reactors are called {name}. "
                    + "Call o.AddReactor(\"another name\", prefix, () => …) for all but one.");
        }

        foreach (string name in Twice(options.Shells.Select(shell => shell.Name)))
        {
            yield return new OptionFault(
                "AO-CFG-0005", $"Several actors are called {name}. Rename all but one.");
        }

        foreach (string name in Twice(options.Inputs.Select(input => input.Name)))
        {
            yield return new OptionFault(
                "AO-CFG-0005", $"Several inputs are called {name}. Rename all but one.");
        }

        foreach (int to in options.Migrations.Select(step => step.To)
            .Where(to => to < 1 || to > options.Advanced.SchemaVersion))
        {
            yield return new OptionFault(
                "AO-CFG-0001",
                $"AddMigration(to: {to}) leads beyond schema-version = {options.Advanced.SchemaVersion}. "
                    + $"Allowed: 1 to {options.Advanced.SchemaVersion}. "
                    + $"Set o.Advanced.SchemaVersion = {Math.Max(1, to)}.");
        }
    }

    private static IEnumerable<OptionFault> Paths(OrchestratorOptions options)
    {
        string member = options.MemberId;
        if (member.Length > MemberIdMax || member.Contains('/', StringComparison.Ordinal) || HasControl(member))
        {
            yield return Fault(
                options, nameof(options.MemberId), member, "AO-CFG-0001",
                $"is not a segment of a key. Allowed: up to {MemberIdMax} printable characters without \"/\".");
        }

        if (options.Advanced.BuildId is { Length: > BuildIdMax } build)
        {
            yield return Fault(
                options, nameof(options.Advanced.BuildId), build, "AO-CFG-0001",
                $"is too long. Allowed: up to {BuildIdMax} characters.");
        }

        string[] reserved = options.Advanced.ReservedPath.Split('/');
        if (reserved.Length > ReservedSegmentsMax || reserved.Contains("") || HasControl(options.Advanced.ReservedPath))
        {
            yield return Fault(
                options, nameof(options.Advanced.ReservedPath), options.Advanced.ReservedPath, "AO-CFG-0003",
                $"is not a path below a prefix. Allowed: 1 to {ReservedSegmentsMax} segments, as in \"__ao__\".");
        }

        foreach ((string name, string? path) in new[]
        {
            (nameof(options.Election), options.Election),
            (nameof(options.Advanced.Members), options.Advanced.Members),
        })
        {
            if (path is not null && (path.Length < 2 || path.EndsWith('/') || KeyPrefix.FaultOf(path) is not null))
            {
                yield return Fault(
                    options, name, path, "AO-CFG-0003",
                    $"is not a path of a key. Write it with one slash before each segment: \"/{Repaired(path)}\".");
            }
        }
    }

    private static IEnumerable<OptionFault> Prefixes(OrchestratorOptions options) =>
        from reactor in options.Reactors
        where !reactor.IsBuiltIn
            && reactor.Prefix.Text.Contains($"/{options.Advanced.ReservedPath}/", StringComparison.Ordinal)
        select new OptionFault(
            "AO-CFG-0004",
            $"The prefix {reactor.Prefix} of {reactor.Name} lies in {options.Advanced.ReservedPath}, "
                + "which belongs to the "
                + "orchestrator. Use another prefix, or another o.Advanced.ReservedPath.");

    private static OptionFault Fault(OrchestratorOptions options, string name, string value, string code, string text)
    {
        OptionSource? source = options.Sources.Of(name);
        return new OptionFault(code, $"{OptionText.Kebab(name)} = \"{value}\" ({source}) {text}", source);
    }

    private static string Repaired(string path) => string.Join(
        '/', path.Split('/', StringSplitOptions.RemoveEmptyEntries).DefaultIfEmpty("orders/owner"));

    public static IEnumerable<string> Twice(IEnumerable<string> names) => names
        .GroupBy(name => name, StringComparer.Ordinal).Where(same => same.Skip(1).Any()).Select(same => same.Key);

    private static bool HasControl(string text) => text.Any(char.IsControl);
}
