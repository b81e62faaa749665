using Aspire.Hosting.ApplicationModel;

namespace ActorOrchestrator.Aspire.Hosting;

/// <summary>An etcd that runs as a container.</summary>
/// <param name="name">The name of the resource, and of its connection string.</param>
public sealed class EtcdResource(string name) : ContainerResource(name), IResourceWithConnectionString
{
    /// <inheritdoc/>
    public ReferenceExpression ConnectionStringExpression => EtcdResourceExtensions.ConnectionStringOf(this);
}
