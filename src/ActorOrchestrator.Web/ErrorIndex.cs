using System.Reflection;

namespace ActorOrchestrator.Dashboard;

/// <summary>The catalogues of errors of the packages that a program is made of.</summary>
internal static class ErrorIndex
{
    private const string Ours = "ActorOrchestrator";

    private static readonly ImmutableDictionary<string, AoError> Known =
        ByCode(Of(typeof(ErrorIndex).Assembly, References(Assembly.GetEntryAssembly())));

    /// <summary>The line of a code; null if no package of this program has it.</summary>
    public static AoError? Find(string code, params IEnumerable<IWebModule> modules) => Known.GetValueOrDefault(code)
        ?? modules.Select(module => module.FindError(code)).FirstOrDefault(error => error is not null);

    public static ImmutableDictionary<string, AoError> ByCode(IEnumerable<AoError> errors) => errors
        .DistinctBy(error => error.Code, StringComparer.Ordinal)
        .ToImmutableDictionary(error => error.Code, StringComparer.Ordinal);

    /// <summary>The lines of assemblies, and of our packages that they reference.</summary>
    public static IEnumerable<AoError> Of(Assembly root, params IEnumerable<Assembly> others)
    {
        HashSet<Assembly> found = [root, .. others];
        var open = new Queue<Assembly>(found);
        while (open.TryDequeue(out Assembly? next))
        {
            foreach (Assembly reference in References(next).Where(found.Add))
            {
                open.Enqueue(reference);
            }
        }

        return found.SelectMany(assembly => assembly.GetTypes()).SelectMany(type => Lines(type));
    }

    private static IEnumerable<Assembly> References(Assembly? assembly) => (assembly?.GetReferencedAssemblies() ?? [])
        .Where(name => name.Name?.StartsWith(Ours, StringComparison.Ordinal) is true).Select(Assembly.Load);

    private static ImmutableArray<AoError> Lines(Type type) =>
        type.GetProperty("All", BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Static) is { } all
        && all.PropertyType == typeof(ImmutableArray<AoError>)
            ? (ImmutableArray<AoError>)all.GetValue(null)!
            : [];
}
