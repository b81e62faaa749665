using ActorOrchestrator.Dashboard;

namespace ActorOrchestrator.Cli;

/// <summary>The catalogues of errors of everything that ao is made of.</summary>
internal static class Catalogue
{
    /// <summary>All codes, in order.</summary>
    public static ImmutableArray<AoError> Errors { get; } =
    [
        .. ErrorIndex.Of(typeof(Catalogue).Assembly).Concat(Cluster.ClusterCatalogue.Lines)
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
}
