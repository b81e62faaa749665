using Google.Protobuf;

namespace ActorOrchestrator.Etcd.Tests.Channels.Network.Support;

internal static class TestCalls
{
    /// <summary>A head for a method, with nothing special about it.</summary>
    public static CallHead Head(EtcdMethod method) => new(
        method,
        Token: null,
        RequireLeader: false,
        Timeout.InfiniteTimeSpan,
        method.RequestStreams ? CallLane.Streams : CallLane.Calls,
        ReadsSlowly: false,
        int.MaxValue);

    public static PutRequest PutOf(int valueBytes = 0) =>
        new() { Key = ByteString.CopyFromUtf8("k"), Value = ByteString.CopyFrom(new byte[valueBytes]) };

    /// <summary>Starts a put.</summary>
    public static RecordingSink Put(this IEtcdTransport transport, EtcdEndpoint endpoint)
    {
        var sink = new RecordingSink();
        transport.Open(endpoint, Head(EtcdMethods.Put), sink).Send(PutOf(), last: true);
        return sink;
    }
}
