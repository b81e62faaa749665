using Aspire.Hosting.ApplicationModel;

namespace ActorOrchestrator.Aspire.Hosting;

/// <summary>An etcd that runs as <c>ao etcd</c>, without a container.</summary>
/// <param name="name">The name of the resource, and of its connection string.</param>
/// <param name="command">The <c>ao</c> program.</param>
/// <param name="workingDirectory">The folder in which it runs.</param>
public sealed class EtcdExecutableResource(string name, string command, string workingDirectory)
    : ExecutableResource(name, command, workingDirectory), IResourceWithConnectionString
{
    /// <inheritdoc/>
    public ReferenceExpression ConnectionStringExpression => EtcdResourceExtensions.ConnectionStringOf(this);
}
