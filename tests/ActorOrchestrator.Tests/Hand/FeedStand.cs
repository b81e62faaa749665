using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Testing;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>The feed of a tree with the real client: pages and events come when the test gives them.</summary>
internal sealed class FeedStand
{
    private const ulong Cluster = 1;

    private HandCall<WatchRequest, WatchResponse>? _stream;
    private long _watches;

    public FeedStand(Action<ReactorOptions>? configure = null)
    {
        Tree = new TreeStand(configure);
        Tree.Carrier.Carry(new WatchLoop(Tree.Carrier, Tree.Spec.Watcher(State)));
        Tree.Carrier.Tell(new WatcherProtocol.Start(), Tree.Carrier.Parent);
    }

    public TreeStand Tree { get; }

    public HandPeer State { get; } = new("state");

    /// <summary>The stream of all watches.</summary>
    public HandCall<WatchRequest, WatchResponse> Stream =>
        _stream ?? throw new InvalidOperationException("There is no watch yet.");

    public static RangeResponse Page(long revision, bool more, params string[] ids)
    {
        var page = new RangeResponse { More = more, Header = Header(revision) };
        page.Kvs.AddRange(ids.Select(id => new KeyValue { Key = App.Numbers.At(id).Key.Bytes, ModRevision = 3 }));
        return page;
    }

    /// <summary>One page, and the watch behind it.</summary>
    public void Load(long revision)
    {
        Tree.Etcd.Expect(EtcdMethods.Range).Answer(Page(revision, more: false, "a"));
        Assert.Equal(revision + 1, Watched().StartRevision);
        State.TakeAll<object>();
    }

    /// <summary>The server takes the next watch.</summary>
    public WatchCreateRequest Watched()
    {
        if (_stream is null)
        {
            _stream = Tree.Etcd.Expect(EtcdMethods.Watch);
            Tree.Etcd.Expect(EtcdMethods.Status).Answer(new StatusResponse { Version = "3.5.9" });
        }

        WatchRequest request = _stream.Receive();
        while (request.CreateRequest is null)
        {
            request = _stream.Receive();
        }

        _stream.Send(new WatchResponse { Created = true, WatchId = ++_watches, Header = Header(0) });
        return request.CreateRequest;
    }

    public void Progress(long revision) =>
        Stream.Send(new WatchResponse { WatchId = _watches, Header = Header(revision) });

    public void Send(long revision, string id, int bytes = 1)
    {
        var response = new WatchResponse { WatchId = _watches, Header = Header(revision) };
        response.Events.Add(new Event
        {
            Kv = new KeyValue
            {
                Key = App.Numbers.At(id).Key.Bytes,
                Value = ByteString.CopyFrom(new byte[bytes]),
                ModRevision = revision,
            },
        });
        Stream.Send(response);
    }

    /// <summary>The server ends the watch.</summary>
    public void Cancel(WatchResponse why)
    {
        why.WatchId = _watches;
        why.Canceled = true;
        Stream.Send(why);
    }

    private static ResponseHeader Header(long revision) => new() { ClusterId = Cluster, Revision = revision };
}
