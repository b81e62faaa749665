using System.Buffers;
using System.Globalization;
using System.Text;
using System.Threading.Channels;
using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Watching;
using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Testing.Virtual;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Watching;

/// <summary>
/// Goal: nothing is lost, told twice or overtaken by progress when writers, streams and clients run on threads of their
/// own (B6, H9).
/// Method: a writer at full speed, whose key follows from the revision; clients that begin, follow and cancel watches
/// and check each event when it comes. The number of writes bounds the time.
/// </summary>
public sealed class WatchRacingTests
{
    private const int RevisionsMax = 100_000;
    private const int Watches = 12;
    private const int Keys = 4;
    private const int Round = 20;

    // If an event is lost at the end, nothing else ends the test.
    [Fact(Timeout = 300_000)]
    public async Task No_event_is_lost_or_told_twice_on_many_threads()
    {
        var store = new RealStore();
        var options = new WatchHubOptions { QueuedRevisions = 16, RevisionsPerResponse = 50, WorkPerPass = 1_000 };
        var hub = new WatchHub(options, new VirtualTime(), () => store.Newest);
        RacingClient[] clients = [.. Enumerable.Range(1, 6).Select(seed => new RacingClient(store, seed))];
        Task[] calls = [.. clients.Select(client => hub.ServeAsync(client, new ServerCall(), client))];

        int last = 1;
        while (last < RevisionsMax && clients.Any(client => client.Watched < Watches && client.Complaint is null))
        {
            WriteRound();
            await Task.Yield();
        }

        // A client notices its end only in a response. A watch that starts in the future gets none without a write.
        foreach (RacingClient client in clients)
        {
            client.Finish(last + Round);
        }

        WriteRound();
        await Task.WhenAll(calls);
        Assert.All(clients, client => Assert.Null(client.Complaint));
        Assert.All(clients, client => Assert.InRange(client.Watched, Watches, int.MaxValue));
        Assert.Equal(new WatchStats { EventsSent = hub.Stats.EventsSent }, hub.Stats);

        void WriteRound()
        {
            for (int i = 0; i < Round; i++)
            {
                last++;
                hub.Publish(store.Write(new ForeignWrite($"{last % Keys}", "")));
            }
        }
    }

    /// <summary>Has one watch of all keys and one of a single key at a time, and ends when both have got the last
    /// revision.</summary>
    private sealed class RacingClient(RealStore store, int seed) : IServerStream, IWatchAccess
    {
        private readonly Channel<IMessage?> _requests = Channel.CreateUnbounded<IMessage?>();
        private readonly ArrayBufferWriter<byte> _output = new();
        private readonly Random _random = new(seed);
        private readonly Dictionary<long, Expected> _watches = [];
        private int _left;
        private bool _isOver;
        private int _last = int.MaxValue;

        public string? Complaint { get; private set; }

        public int Watched { get; private set; }

        public CancellationToken LeaderLost => default;

        public void Finish(int last)
        {
            Volatile.Write(ref _last, last);
            Ask();
        }

        public async ValueTask<IMessage?> ReadAsync()
        {
            if (Watched == 0)
            {
                Watch(key: null);
                Watch(key: seed % Keys);
            }

            return await _requests.Reader.ReadAsync();
        }

        public void Write(Reply reply)
        {
            _output.ResetWrittenCount();
            reply.WriteTo(_output);
            WatchResponse response = WatchResponse.Parser.ParseFrom(_output.WrittenSpan);
            if (Complaint is null && Check(response) is { } complaint)
            {
                Complaint = $"Seed {seed}: {complaint} in {WatchingClient.Tell(response)}";
            }

            int last = Volatile.Read(ref _last);
            if (!_isOver && (Complaint is not null || _watches.Values.All(watch => watch.Next > last)))
            {
                _isOver = true;
                foreach (long id in _watches.Keys)
                {
                    Cancel(id);
                }

                _requests.Writer.TryWrite(null);
            }
        }

        public async ValueTask FlushAsync()
        {
            for (int turns = _random.Next(10) == 0 ? _random.Next(200) : 0; turns > 0; turns--)
            {
                await Task.Yield();
            }
        }

        public ResponseHeader Header(long revision) => new() { Revision = revision };

        public string? RefusalOf(ServerCall call, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> end) => null;

        private string? Check(WatchResponse response)
        {
            if (response.WatchId == -1)
            {
                long progress = response.Header.Revision;
                return _watches.Values.Any(watch => watch.IsCreated && watch.Next <= progress) ? "too early" : null;
            }

            if (response.Canceled)
            {
                return _watches.ContainsKey(response.WatchId) && !_isOver ? "canceled" : null;
            }

            if (!_watches.TryGetValue(response.WatchId, out Expected? expected))
            {
                return null; // It was under way when the watch was cancelled.
            }

            if (response.Created)
            {
                expected.IsCreated = true;
                expected.Begin(response.Header.Revision + 1);
            }

            foreach (Event change in response.Events)
            {
                if (change.Kv.ModRevision != expected.Next)
                {
                    return $"{expected.Next} is missing";
                }

                expected.Begin(expected.Next + 1);
            }

            GoOn(response.WatchId, expected);
            return null;
        }

        // Most watches are short, so that there are many beginnings.
        private void GoOn(long id, Expected expected)
        {
            if (--_left < 0 && !_isOver && expected.IsCreated && Volatile.Read(ref _last) == int.MaxValue)
            {
                _left = _random.Next(60);
                Cancel(id);
                _watches.Remove(id);
                Watch(expected.Key);
                Ask();
            }
        }

        private void Watch(int? key)
        {
            Watched++;
            long start = _random.Next(2) == 0 ? 0 : Math.Max(2, store.Newest.Revision + _random.Next(-200, 3));
            var expected = new Expected(key, start);
            _watches.Add(Watched, expected);
            _requests.Writer.TryWrite(WatchingClient.Create(
                key?.ToString(CultureInfo.InvariantCulture) ?? "",
                key is null ? "\0" : "",
                start,
                watch => watch.WatchId = Watched));
        }

        private void Cancel(long id) =>
            _requests.Writer.TryWrite(new WatchRequest { CancelRequest = new WatchCancelRequest { WatchId = id } });

        private void Ask() =>
            _requests.Writer.TryWrite(new WatchRequest { ProgressRequest = new WatchProgressRequest() });
    }

    /// <summary>The next revision that a watch has to tell of.</summary>
    private sealed class Expected(int? key, long start)
    {
        public int? Key => key;

        public bool IsCreated { get; set; }

        public long Next { get; private set; }

        public void Begin(long revision)
        {
            Next = Next == 0 && start != 0 ? start : revision;
            while (key is not null && Next % Keys != key)
            {
                Next++;
            }
        }
    }
}
