using System.Reflection;

namespace ActorOrchestrator.Cli;

/// <summary>The catalogues of errors of everything that ao is made of.</summary>
internal static class Catalogue
{
    private const string Ours = "ActorOrchestrator";

    /// <summary>All codes, in order.</summary>
    public static ImmutableArray<AoError> Errors { get; } =
    [
        .. Assemblies(typeof(Catalogue).Assembly).SelectMany(assembly => assembly.GetTypes())
            .SelectMany(type => Lines(type)).Concat(Cluster.ClusterCatalogue.Lines)
            .OrderBy(error => error.Code, StringComparer.Ordinal),
    ];

    /// <summary>Finds codes by their end: a number is never used twice, so it is enough.</summary>
    /// <param name="code">Such as <c>AO-ETC-0520</c>, <c>etc-0520</c>, <c>520</c>.</param>
    public static AoError? Find(string code)
    {
        string[] parts = code.ToUpperInvariant().Split('-');
        parts[^1] = parts[^1].PadLeft(4, '0');
        string end = "-" + string.Join('-', parts);
        return Errors.FirstOrDefault(error => ("-" + error.Code).EndsWith(end, StringComparison.Ordinal));
    }

    /// <summary>The line of a code that ao itself uses.</summary>
    public static AoError Get(string code) =>
        Find(code) ?? throw new ArgumentException($"Unknown error code {code}.", nameof(code));

    private static HashSet<Assembly> Assemblies(Assembly root)
    {
        var found = new HashSet<Assembly> { root };
        var open = new Queue<Assembly>(found);
        while (open.TryDequeue(out Assembly? next))
        {
            IEnumerable<Assembly> references = next.GetReferencedAssemblies()
                .Where(name => name.Name!.StartsWith(Ours, StringComparison.Ordinal)).Select(Assembly.Load);
            foreach (Assembly reference in references.Where(found.Add))
            {
                open.Enqueue(reference);
            }
        }

        return found;
    }

    private static ImmutableArray<AoError> Lines(Type type) =>
        type.GetProperty("All", BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static) is { } all
        && all.PropertyType == typeof(ImmutableArray<AoError>)
            ? (ImmutableArray<AoError>)all.GetValue(null)!
            : [];
}
