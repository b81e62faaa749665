using ActorOrchestrator.EtcdServer.Grpc;
using ActorOrchestrator.EtcdServer.Metrics;
using ActorOrchestrator.Testing;
using Google.Protobuf;

namespace ActorOrchestrator.EtcdServer.Tests.Grpc;

/// <summary>
/// Goal: slow requests are in the log, without their values and without flooding it.
/// Method: calls that take as long as a test's clock says.
/// </summary>
public sealed class SlowCallTests
{
    private const int SlowCall = 7051;

    private readonly Clock _time = new();
    private readonly RecordingLog _log = new();
    private readonly CallLedger _ledger;

    public SlowCallTests() => _ledger = new CallLedger(new ServerMetrics(), _log);

    [Fact]
    public void A_slow_request_is_logged_with_its_key_as_text()
    {
        var put = new PutRequest { Key = ByteString.CopyFromUtf8("a\n\"b"), Value = ByteString.CopyFromUtf8("secret") };

        Call(EtcdMethods.Put, 300, put);
        Call(EtcdMethods.Put, 301, put);

        Assert.Equal(
            "A request took too long: /etcdserverpb.KV/Put, 301 ms, status OK, key \"a\\x0a\\x22b\". "
            + "Slow requests without a line since the last one: 0.",
            Assert.Single(_log.Of(SlowCall)));
    }

    [Fact]
    public void Slow_requests_get_one_line_a_second_which_counts_the_others()
    {
        for (int call = 0; call < 7; call++)
        {
            Call(EtcdMethods.Range, 400);
        }

        Assert.Equal([": 0.", ": 2.", ": 2."], _log.Of(SlowCall).Select(line => line[^4..]));
    }

    [Fact]
    public void Streams_and_the_wait_for_a_lock_are_not_slow()
    {
        Call(EtcdMethods.Watch, 60_000);
        Call(EtcdMethods.Lock, 60_000);
        Call(EtcdMethods.Campaign, 60_000);

        Assert.Empty(_log.Of(SlowCall));
    }

    private void Call(EtcdMethod method, int milliseconds, IMessage? request = null)
    {
        var life = new CallLife(_time, CancellationToken.None);
        life.Begin(request: null, Timeout.InfiniteTimeSpan);
        _time.Milliseconds += milliseconds;
        _ledger.Ended(ServedMethods.Find(method.Path)!, GrpcStatusCode.OK, life, request);
    }

    private sealed class Clock : TimeProvider
    {
        public long Milliseconds { get; set; } = 1_000_000;

        public override long TimestampFrequency => 1_000;

        public override long GetTimestamp() => Milliseconds;
    }
}
