namespace ActorOrchestrator.TestSupport;

/// <summary>An etcd program to test against.</summary>
/// <param name="Path">Where it is, or its name on the PATH.</param>
/// <param name="Before">What stands before etcd's flags.</param>
public sealed record EtcdBinary(string Path, params ImmutableArray<string> Before)
{
    private const string Variable = "AO_ETCD";

    /// <summary>The embedded server as a process.</summary>
    public static EtcdBinary Embedded { get; } =
        new(System.IO.Path.Combine(AppContext.BaseDirectory, "ao"), "etcd");

    /// <summary>The real ones and the embedded one: what a client sees of them must be the same.</summary>
    public static ImmutableArray<EtcdBinary> All => [.. Real, Embedded];

    /// <summary>Those that AO_ETCD names, separated as PATH is; without it, the one on the PATH.</summary>
    public static ImmutableArray<EtcdBinary> Real
    {
        get
        {
            string named = Environment.GetEnvironmentVariable(Variable) ?? "";
            string[] paths = named.Split(
                System.IO.Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
            return paths is [] ? [new("etcd")] : [.. paths.Select(path => new EtcdBinary(path))];
        }
    }

    /// <summary>The one that tests use which need only one.</summary>
    public static EtcdBinary First => Real[0];

    /// <summary>The release that AO_CURRENT_ETCD names, else the unpacked one of Debian unstable. Without either it is
    /// <see cref="First"/>, so that TLS, logins and three members are still tested.</summary>
    public static EtcdBinary Current
    {
        get
        {
            if (Environment.GetEnvironmentVariable("AO_CURRENT_ETCD") is { Length: > 0 } named)
            {
                return new(named);
            }

            return Prerequisites.Find("etcd-current") is { } unpacked ? new(unpacked) : First;
        }
    }

    /// <summary>The etcdctl that lies beside it, else the one on the PATH.</summary>
    public string Ctl
    {
        get
        {
            string? folder = System.IO.Path.GetDirectoryName(Path);
            string beside = System.IO.Path.Combine(folder ?? "", "etcdctl");
            return folder is { Length: > 0 } && File.Exists(beside) ? beside : "etcdctl";
        }
    }

    /// <summary>Such as <c>etcd 3.5.30</c>.</summary>
    public async Task<string> VersionAsync()
    {
        const string Label = "etcd Version: ";
        await using var etcd = ToolProcess.Start(Path, [.. Before, "--version"]);
        string line = await etcd.LineAsync(one => one.StartsWith(Label, StringComparison.Ordinal), "its version");
        return $"etcd {line[Label.Length..]}";
    }
}
