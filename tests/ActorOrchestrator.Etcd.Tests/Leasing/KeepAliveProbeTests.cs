using ActorOrchestrator.Etcd.Leasing;

namespace ActorOrchestrator.Etcd.Tests.Leasing;

/// <summary>
/// Goal: while a keep-alive is unanswered, the other endpoints are asked, and the lease moves to one that answers.
/// Method: streams whose server is the test, in virtual time. The first stream is at the first of three endpoints.
/// </summary>
public sealed class KeepAliveProbeTests
{
    private const long Lease = 1;
    private const long Ttl = 9;

    private static readonly EtcdEndpoint[] All = [new("e", 1, false), new("e", 2, false), new("e", 3, false)];

    private readonly HandCalls _calls = new() { Endpoints = All };
    private readonly LeaseClient _client;

    public KeepAliveProbeTests() => _client = new LeaseClient(_calls);

    private HandStream[] Live => [.. _calls.Streams.Where(stream => !stream.IsAborted)];

    [Fact]
    public void The_lease_moves_to_the_endpoint_that_answers()
    {
        EtcdSession session = _calls.Open(_client);
        Advance(0.9);
        Assert.Single(_calls.Streams);
        Advance(0.2);
        Assert.Equal(All[1..], _calls.Streams.Skip(1).Select(probe => probe.Options.Endpoint));

        _calls.Streams[2].Reply(Lease, Ttl);

        HandStream moved = Assert.Single(Live);
        Assert.Equal((All[2], Lease), (moved.Options.Endpoint, Assert.Single(moved.Sent).Lease));
        Assert.Equal([All[0]], _calls.Suspects);
        moved.OnSent = lease => moved.Reply(lease, Ttl);
        moved.Reply(Lease, Ttl);
        Advance(30);
        Assert.False(session.IsLost);
    }

    [Fact]
    public void A_stream_that_is_only_slow_is_kept()
    {
        _calls.Open(_client);
        Advance(1.5);

        _calls.Streams[0].Reply(Lease, Ttl);
        _calls.Streams[1].Reply(Lease, Ttl);

        Assert.Equal(3, _calls.Streams.Count);
        Assert.Same(_calls.Streams[0], Assert.Single(Live));
        Assert.Empty(_calls.Suspects);
    }

    [Fact]
    public void Probes_are_replaced_each_second_however_many_leases_are_overdue()
    {
        _calls.Open(_client);
        _calls.Open(_client);
        _calls.Open(_client);

        Advance(2.1);

        Assert.Equal([true, true, false, false], _calls.Streams[3..].Select(probe => probe.IsAborted));
    }

    [Fact]
    public void A_stream_that_ends_takes_its_probes_along()
    {
        _calls.Open(_client);
        Advance(1.1);

        _calls.Streams[0].End(failure: null);

        Assert.Equal([true, true], _calls.Streams.Skip(1).Select(probe => probe.IsAborted));
    }

    private void Advance(double seconds) => _calls.Clock.Advance(TimeSpan.FromSeconds(seconds));
}
