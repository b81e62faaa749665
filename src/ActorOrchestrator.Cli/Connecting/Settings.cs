using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Connecting;

/// <summary>What holds for every verb, wherever it was said.</summary>
internal sealed record Settings
{
    /// <summary>Where etcd is asked.</summary>
    public required EtcdAddress Endpoints { get; init; }

    /// <summary>Who said so, for the error when nobody answers there.</summary>
    public required string EndpointsFrom { get; init; }

    /// <summary>Below which the cluster keeps what its members share.</summary>
    public required KeyPrefix Root { get; init; }

    /// <summary>Whether an option, the environment or the profile has named the endpoints.</summary>
    public bool AreEndpointsGiven { get; init; }

    /// <summary>Whether one of them has named the root.</summary>
    public bool IsRootGiven { get; init; }

    /// <summary>How results are written.</summary>
    public OutputFormat Output { get; init; }

    /// <summary>How long a call may take.</summary>
    public TimeSpan Timeout { get; init; } = Limits.Timeout;

    /// <summary>Whether <see cref="Timeout"/> was set, and is not the default.</summary>
    public bool IsTimeoutGiven { get; init; }

    /// <summary>Whether all questions are answered with yes.</summary>
    public bool Yes { get; init; }

    /// <summary>Whether changes are only shown.</summary>
    public bool DryRun { get; init; }

    /// <summary>The user; null for none.</summary>
    public string? User { get; init; }

    /// <summary>The user's password.</summary>
    public string? Password { get; init; }

    /// <summary>PEM file with the authorities that are trusted.</summary>
    public string? CaFile { get; init; }

    /// <summary>PEM file with the own certificate.</summary>
    public string? CertificateFile { get; init; }

    /// <summary>PEM file with its key.</summary>
    public string? KeyFile { get; init; }

    /// <summary>The cluster secret, which is read when it is needed.</summary>
    public ClusterSecret Secret { get => field ??= ClusterSecret.Find(); init; }

    /// <summary>Whether a token, a password and a member's API may use plaintext beyond loopback.</summary>
    public bool Insecure { get; init; }

    /// <summary>The secret for another <c>ao</c>, and if asked the login and the certificates. Unlike a command line,
    /// variables are hidden from other users.</summary>
    public IReadOnlyDictionary<string, string> Variables(bool withLogin)
    {
        (string Name, string? Value)[] login =
        [
            ("AO_USER", User), ("AO_PASSWORD", Password), ("AO_CACERT", CaFile), ("AO_CERT", CertificateFile),
            ("AO_KEY", KeyFile), ("AO_INSECURE", Insecure ? "true" : null),
        ];
        (string Name, string? Value)[] all =
            [(ClusterSecret.Setting, Secret.IsShared ? Secret.Path : null), .. withLogin ? login : []];
        return all.Where(one => one.Value is not null)
            .ToDictionary(one => one.Name, one => one.Value!, StringComparer.Ordinal);
    }

    /// <summary>The options of a client for them.</summary>
    public EtcdClientOptions ClientOptions(TimeProvider time)
    {
        var options = new EtcdClientOptions
        {
            CallDeadline = Timeout,
            Time = time,
            User = User,
            Password = Password,
            Insecure = Insecure,
            Secret = Secret,
            Tls = new EtcdTlsOptions { CaFile = CaFile, CertificateFile = CertificateFile, KeyFile = KeyFile },
        };
        foreach (EtcdEndpoint endpoint in Endpoints.Endpoints)
        {
            options.Endpoints.Add(endpoint);
        }

        return options;
    }
}
