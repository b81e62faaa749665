using System.Collections.Frozen;

namespace ActorOrchestrator.EtcdServer.Grpc;

/// <summary>A method that is served.</summary>
/// <param name="Method">Which.</param>
/// <param name="Number">Its place in <see cref="ServedMethods.All"/>.</param>
internal sealed record ServedMethod(EtcdMethod Method, int Number)
{
    /// <summary>Whether it has one request and one response.</summary>
    public bool IsUnary { get; } = !Method.RequestStreams && !Method.ResponseStreams;
}

/// <summary>Finds methods by their paths.</summary>
internal static class ServedMethods
{
    private static readonly FrozenDictionary<string, ServedMethod> ByPath = EtcdMethods.All
        .Select((method, number) => new ServedMethod(method, number))
        .ToFrozenDictionary(served => served.Method.Path, StringComparer.Ordinal);

    private static readonly FrozenSet<string> Services = EtcdMethods.All
        .Select(method => method.Service)
        .ToFrozenSet(StringComparer.Ordinal);

    /// <summary>All of them, by number.</summary>
    public static ImmutableArray<ServedMethod> All { get; } = [.. ByPath.Values.OrderBy(served => served.Number)];

    /// <summary>The method of a path; null if there is none.</summary>
    public static ServedMethod? Find(string path) => ByPath.GetValueOrDefault(path);

    /// <summary>Whether there is a service of a name.</summary>
    public static bool HasService(string name) => Services.Contains(name);

    /// <summary>What is said of a path without a method (G12).</summary>
    public static CallOutcome Unknown(string path)
    {
        int end = path.LastIndexOf('/');
        string text = end <= 0 ? $"malformed method name: \"{path}\""
            : Services.Contains(path[1..end]) ? $"unknown method {path[(end + 1)..]} for service {path[1..end]}"
            : $"unknown service {path[1..end]}";
        return new CallOutcome(GrpcStatusCode.Unimplemented, text);
    }
}
