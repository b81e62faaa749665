using ActorOrchestrator.Hosting;

namespace ActorOrchestrator.ChangeCapture.Files;

/// <summary>Which files and variables the references of a feed may name in this process.</summary>
internal sealed record ReferencePolicy
{
    /// <summary>Those in which a process gets its own credentials, in any case.</summary>
    private static readonly ImmutableHashSet<string> OwnVariables = ImmutableHashSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "AO_PASSWORD", "AO_USER", "AO_KEY", "AO_SECRET_KEY", "AO_SECRET_KEY_FILE", "etcd", "CUSTOMCONNSTR_etcd",
        "OTEL_EXPORTER_OTLP_HEADERS", "OTEL_EXPORTER_OTLP_METRICS_HEADERS", "OTEL_EXPORTER_OTLP_TRACES_HEADERS",
        "OTEL_EXPORTER_OTLP_LOGS_HEADERS");

    public static ReferencePolicy Unconfined { get; } = new();

    /// <summary>A full path; null allows every folder.</summary>
    public string? Folder { get; private init; }

    /// <summary>Null allows every name.</summary>
    public string? VariablePrefix { get; private init; }

    /// <summary>The files and folders that hold secrets of this process.</summary>
    public ImmutableArray<string> OwnPaths { get; private init; } = [];

    /// <summary>The keys of this process. They are asked for each time: a part of the host may start
    /// after the capture.</summary>
    public Func<IEnumerable<string>> OwnValues { get; private init; } = static () => [];

    /// <summary>The sources of the feeds that this process declares in code, by feed name.</summary>
    public ImmutableDictionary<string, SourceConnection> Connections { get; private init; } = [];

    public bool IsConfined => Folder is not null || VariablePrefix is not null;

    public static bool IsOwnVariable(string name) => OwnVariables.Contains(name)
        || name.Replace("__", ":", StringComparison.Ordinal)
            .EndsWith("ConnectionStrings:etcd", StringComparison.OrdinalIgnoreCase);

    /// <exception cref="ArgumentException">One is empty, as from a variable that is not set.</exception>
    public ReferencePolicy Confine(string? folder, string? variablePrefix)
    {
        if (folder is "" || variablePrefix is "")
        {
            throw new ArgumentException(
                "It must not be empty. Use null for no restriction.",
                folder is "" ? nameof(folder) : nameof(variablePrefix));
        }

        return this with { Folder = folder is null ? null : Path.GetFullPath(folder), VariablePrefix = variablePrefix };
    }

    public ReferencePolicy WithConnection(string feed, SourceConnection connection) =>
        this with { Connections = Connections.SetItem(feed, connection) };

    /// <param name="paths">Those that are null or empty are not set, and are left out.</param>
    public ReferencePolicy Protect(params IEnumerable<string?> paths) =>
        this with { OwnPaths = OwnPaths.AddRange(paths.OfType<string>().Where(path => path is not "")) };

    /// <summary>Adds secrets that have no known path.</summary>
    public ReferencePolicy ProtectValues(IEnumerable<string> secrets) =>
        this with { OwnValues = () => OwnValues().Concat(secrets) };

    /// <summary>Adds the credentials of a host's etcd client, its embedded server and its migration.</summary>
    public ReferencePolicy ProtectHost(IEtcdClient etcd, IServiceProvider services) =>
        Protect(HostSecrets.PathsOf(etcd, services)) with
        {
            OwnValues = () => OwnValues().Concat(HostSecrets.ValuesOf(services)),
        };
}
