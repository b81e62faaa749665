using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;

namespace ActorOrchestrator.Aspire.Hosting;

/// <summary>Adds etcd to an AppHost. <c>WithReference</c> gives a project its connection string, and <c>WaitFor</c>
/// waits until it is healthy.</summary>
/// <remarks><c>UseConfiguredEtcd</c> reads the connection string <c>etcd</c>. For a resource with another name, pass
/// <c>connectionName: "etcd"</c> to <c>WithReference</c>.</remarks>
public static class EtcdResourceExtensions
{
    private const string ClientEndpoint = "client";
    private const string MetricsEndpoint = "metrics";
    private const int ClientPort = 2379;
    private const string ContainerDataDir = "/etcd-data";

    /// <summary>Adds one etcd as a container, without TLS or authentication, that keeps 5 minutes of history.</summary>
    /// <param name="builder">The application.</param>
    /// <param name="name">The name of the resource, and of its connection string.</param>
    /// <param name="port">The port on the host; null takes a free one.</param>
    public static IResourceBuilder<EtcdResource> AddEtcd(
        this IDistributedApplicationBuilder builder, [ResourceName] string name = "etcd", int? port = null)
    {
        ArgumentNullException.ThrowIfNull(builder);
        return builder.AddResource(new EtcdResource(name))
            .WithImage("coreos/etcd", "v3.6.17").WithImageRegistry("quay.io")
            .WithHttpEndpoint(port, ClientPort, ClientEndpoint)
            .WithEndpoint(ClientEndpoint, endpoint => endpoint.Transport = "http2") // An ingress must carry gRPC.
            .WithEnvironment("ETCD_DATA_DIR", ContainerDataDir)
            .WithEnvironment("ETCD_LISTEN_CLIENT_URLS", "http://0.0.0.0:2379")
            .WithEnvironment("ETCD_ADVERTISE_CLIENT_URLS", "http://" + name + ":2379")
            .WithEnvironment("ETCD_AUTO_COMPACTION_RETENTION", "5m")
            .WithHttpHealthCheck("/health", endpointName: ClientEndpoint);
    }

    /// <summary>Keeps the container's data in a volume. Without one, it is lost with the container.</summary>
    /// <param name="etcd">The resource.</param>
    /// <param name="name">The volume; null derives a name from those of the application and the resource.</param>
    public static IResourceBuilder<EtcdResource> WithDataVolume(
        this IResourceBuilder<EtcdResource> etcd, string? name = null)
    {
        ArgumentNullException.ThrowIfNull(etcd);
        return etcd.WithVolume(name ?? VolumeNameGenerator.Generate(etcd, "data"), ContainerDataDir);
    }

    /// <summary>Adds one <c>ao etcd</c> on the loopback interface, which only the same user can reach. It needs no
    /// container engine, and is for development: it is not published.</summary>
    /// <param name="builder">The application.</param>
    /// <param name="name">The name of the resource, and of its connection string.</param>
    /// <param name="port">The port; null takes a free one.</param>
    /// <param name="dataDir">Relative to the AppHost's folder; null for <c>{name}.etcd</c>.</param>
    /// <param name="command">The <c>ao</c> program, by its path or on the <c>PATH</c>.</param>
    public static IResourceBuilder<EtcdExecutableResource> AddEtcdExecutable(
        this IDistributedApplicationBuilder builder, [ResourceName] string name = "etcd", int? port = null,
        string? dataDir = null, string command = "ao")
    {
        ArgumentNullException.ThrowIfNull(builder);
        IResourceBuilder<EtcdExecutableResource> etcd = builder
            .AddResource(new EtcdExecutableResource(name, command, builder.AppHostDirectory))
            .WithHttpsEndpoint(port, name: ClientEndpoint)
            .WithHttpEndpoint(name: MetricsEndpoint);
        EndpointReferenceExpression clients = etcd.GetEndpoint(ClientEndpoint).Property(EndpointProperty.TargetPort);
        EndpointReferenceExpression metrics = etcd.GetEndpoint(MetricsEndpoint).Property(EndpointProperty.TargetPort);
        return etcd
            .WithArgs("etcd", "--data-dir", dataDir ?? $"{name}.etcd")
            .WithEnvironment("ETCD_LISTEN_CLIENT_URLS", ReferenceExpression.Create($"https://localhost:{clients}"))
            .WithEnvironment("ETCD_LISTEN_METRICS_URLS", ReferenceExpression.Create($"http://localhost:{metrics}"))
            .WithHttpHealthCheck("/health", endpointName: MetricsEndpoint)
            .ExcludeFromManifest();
    }

    internal static ReferenceExpression ConnectionStringOf(IResourceWithEndpoints etcd) =>
        ReferenceExpression.Create($"{new EndpointReference(etcd, ClientEndpoint).Property(EndpointProperty.Url)}");
}
