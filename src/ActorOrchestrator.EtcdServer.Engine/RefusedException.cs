namespace ActorOrchestrator.EtcdServer;

/// <summary>A request that cannot be served, with the line of etcd's table that the client gets.</summary>
/// <param name="error">Its status and text go to the client as they are.</param>
internal sealed class RefusedException(EtcdError error) : Exception(error.Text)
{
    /// <summary>The line.</summary>
    public EtcdError Error { get; } = error;
}
