namespace ActorOrchestrator.Etcd.Protocol;

/// <summary>The address of an etcd cluster: one endpoint or several, which are members of the same cluster.</summary>
/// <remarks>
/// <para>The only type that an in-process server and its clients share. Immutable.</para>
/// </remarks>
public sealed class EtcdAddress : IEquatable<EtcdAddress>
{
    private const char Separator = ',';

    /// <summary>Makes an address.</summary>
    /// <param name="endpoints">At least one, and none twice; the order is kept.</param>
    /// <exception cref="ArgumentException">The list is empty, or has a duplicate.</exception>
    public EtcdAddress(params ImmutableArray<EtcdEndpoint> endpoints)
    {
        if (FaultOf(endpoints) is { } fault)
        {
            throw new ArgumentException(fault, nameof(endpoints));
        }

        Endpoints = endpoints;
    }

    /// <summary>At least one, each once.</summary>
    public ImmutableArray<EtcdEndpoint> Endpoints { get; }

    /// <summary>Reads an address.</summary>
    /// <param name="text">Endpoints with commas between them, such as <c>http://db1:2379,http://db2:2379</c>; each as
    /// <see cref="EtcdEndpoint.Parse"/> takes it.</param>
    /// <exception cref="FormatException">
    /// The text is not an address; the message says why, and what is allowed.
    /// </exception>
    public static EtcdAddress Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        EtcdEndpoint.RefuseCredentials(text);
        string[] parts = text.Split(Separator, StringSplitOptions.TrimEntries);
        if (parts.Contains("", StringComparer.Ordinal))
        {
            throw new FormatException(
                "An etcd address is empty, or has a comma without an endpoint beside it. Allowed: endpoints with one "
                + "comma between them. For example: http://db1:2379,http://db2:2379");
        }

        ImmutableArray<EtcdEndpoint> endpoints = [.. parts.Select(EtcdEndpoint.Parse)];
        return FaultOf(endpoints) is { } fault ? throw new FormatException(fault) : new EtcdAddress(endpoints);
    }

    /// <inheritdoc/>
    public bool Equals(EtcdAddress? other) => other is not null && Endpoints.SequenceEqual(other.Endpoints);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as EtcdAddress);

    /// <inheritdoc/>
    public override int GetHashCode() =>
        Endpoints.Aggregate(0, (hash, endpoint) => HashCode.Combine(hash, endpoint));

    /// <summary>Writes it as <see cref="Parse"/> reads it.</summary>
    public override string ToString() => string.Join(Separator, Endpoints);

    private static string? FaultOf(ImmutableArray<EtcdEndpoint> endpoints)
    {
        if (endpoints.IsDefaultOrEmpty)
        {
            return "An etcd address has no endpoint. Allowed: one or more. For example: http://127.0.0.1:2379";
        }

        var seen = new HashSet<EtcdEndpoint>();
        return endpoints.FirstOrDefault(endpoint => !seen.Add(endpoint)) is { } twice
            ? $"An etcd address has the endpoint {twice} twice. Allowed: each once. Leave out one of them."
            : null;
    }
}
