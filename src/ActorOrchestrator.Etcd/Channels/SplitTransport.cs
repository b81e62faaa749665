namespace ActorOrchestrator.Etcd.Channels;

/// <summary>Sends keep-alives over a transport of their own, and all other calls over another. It owns both.</summary>
internal sealed class SplitTransport(IEtcdTransport keepAlives, IEtcdTransport others) : IEtcdTransport
{
    public bool SingleThreaded => false;

    public IEtcdCall Open(EtcdEndpoint endpoint, in CallHead head, ICallSink sink) =>
        (ReferenceEquals(head.Method, EtcdMethods.LeaseKeepAlive) ? keepAlives : others).Open(endpoint, head, sink);

    public async ValueTask DisposeAsync()
    {
        await keepAlives.DisposeAsync().ConfigureAwait(false);
        await others.DisposeAsync().ConfigureAwait(false);
    }
}
