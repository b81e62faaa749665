using ActorOrchestrator.Etcd.Leasing;

namespace ActorOrchestrator.Etcd.Tests.Leasing;

/// <summary>
/// Goal: a delay in each renewal does not add up over the leases of a client.
/// Method: a server that answers the requests of each stream in turn, in virtual time.
/// </summary>
public sealed class ConcurrentRenewalTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly HandCalls _calls = new() { Endpoints = [new("e", 1, false), new("f", 1, false)] };
    private readonly SlowFollower _server;
    private readonly LeaseClient _client;

    public ConcurrentRenewalTests()
    {
        _server = new SlowFollower(_calls) { Delay = TimeSpan.FromMilliseconds(80) };
        _client = new LeaseClient(_calls);
    }

    [Theory]
    [InlineData(100, 40)]
    [InlineData(100, 80)]
    [InlineData(100, 3_000)]
    [InlineData(1_000, 300)]
    [InlineData(5_000, 40)]
    public void No_lease_is_lost_when_the_only_endpoint_becomes_slow(int leases, int milliseconds)
    {
        var calls = new HandCalls();
        var server = new SlowFollower(calls) { Delay = TimeSpan.FromMilliseconds(1) };
        var client = new LeaseClient(calls);
        EtcdSession[] sessions = [.. Enumerable.Range(0, leases).Select(_ => calls.Open(client, SlowFollower.Ttl))];
        calls.Clock.Advance(TimeSpan.FromSeconds(10));

        server.Delay = TimeSpan.FromMilliseconds(milliseconds);
        calls.Clock.Advance(Minute);

        Assert.DoesNotContain(sessions, session => session.IsLost);
        Assert.Empty(calls.Suspects);
        Assert.InRange(server.Live.Length, 1, Limits.KeepAliveStreams);
    }

    [Fact]
    public void None_of_a_hundred_leases_waits_behind_another()
    {
        Open(100);

        Assert.Equal(100, _calls.Streams.Count);
        Assert.All(_calls.Streams, stream => Assert.Single(stream.Sent));
    }

    [Fact]
    public void The_first_stream_that_answers_takes_only_its_share_of_the_waiting_requests()
    {
        Open(1_000);

        _calls.Clock.Advance(_server.Delay);

        Assert.All(_calls.Streams, stream => Assert.InRange(stream.Sent.Count, 1, 11));
    }

    [Theory]
    [InlineData(100)]
    [InlineData(300)]
    public void No_lease_is_lost_at_a_server_that_allows_fewer_streams(int leases)
    {
        _server.MaxStreams = 16;
        EtcdSession[] sessions = Open(leases);
        _calls.Clock.Advance(Minute);

        // After an outage, all streams are new again.
        _server.Live[0].End(failure: null);
        _calls.Clock.Advance(Minute);

        Assert.DoesNotContain(sessions, session => session.IsLost);
        Assert.Empty(_calls.Suspects);
    }

    [Fact]
    public void One_late_answer_is_asked_for_again_without_leaving_an_endpoint_that_answers_the_others()
    {
        EtcdSession[] sessions = OpenOverOneRound(20);

        _server.HangsAt = sessions[0].LeaseId;
        _calls.Clock.Advance(Minute);

        Assert.DoesNotContain(sessions, session => session.IsLost);
        Assert.Empty(_calls.Suspects);
        Assert.Single(_calls.Streams.DistinctBy(stream => stream.Endpoint));
    }

    [Fact]
    public void A_late_answer_counts_from_its_own_request_and_not_from_the_repeated_one()
    {
        OpenOverOneRound(20);
        EtcdSession session = Open(1)[0];
        _calls.Clock.Advance(TimeSpan.FromSeconds(1));
        _server.HangsAt = session.LeaseId;
        _calls.Clock.RunUntil(() => _server.HangsAt == 0);
        TimeSpan sentAt = _calls.Clock.Elapsed;
        HandStream late = _calls.Streams.Single(stream => stream.Sent[^1] == (session.LeaseId, sentAt));
        _server.HangsAt = session.LeaseId;
        _calls.Clock.RunUntil(() => _server.HangsAt == 0);

        late.Reply(session.LeaseId, SlowFollower.Ttl);

        Assert.Equal(sentAt + session.Ttl, _calls.Clock.Elapsed + session.LeaseRemaining);
    }

    [Fact]
    public void An_outage_is_logged_once_however_many_streams_it_ends()
    {
        EtcdSession[] sessions = Open(100);

        foreach (HandStream stream in _server.Live)
        {
            stream.End(HandCalls.Failure(EtcdErrorTexts.AnswerLost, SendState.MaybeSent));
        }

        _calls.Clock.Advance(Minute);
        Assert.Single(_calls.Recorded.Of(640));
        Assert.DoesNotContain(sessions, session => session.IsLost);
    }

    [Fact]
    public void Further_streams_use_the_endpoint_and_the_token_of_the_first()
    {
        _calls.Token = "first";

        Open(2);

        CallOptions further = _calls.Streams[1].Options;
        Assert.Equal((_calls.Streams[0].Endpoint, "first"), (further.Endpoint, further.Token));
    }

    [Fact]
    public void Streams_that_are_no_longer_needed_are_closed()
    {
        EtcdSession[] sessions = Open(100);

        Array.ForEach(sessions[1..], session => session.Orphan());
        _calls.Clock.Advance(TimeSpan.FromSeconds(10));

        Assert.Single(_server.Live);
    }

    private EtcdSession[] Open(int leases) =>
        [.. Enumerable.Range(0, leases).Select(_ => _calls.Open(_client, SlowFollower.Ttl))];

    private EtcdSession[] OpenOverOneRound(int leases)
    {
        List<EtcdSession> sessions = [];
        while (sessions.Count < leases)
        {
            sessions.AddRange(Open(1));
            _calls.Clock.Advance(TimeSpan.FromMilliseconds(3_300 / leases));
        }

        return [.. sessions];
    }
}
