using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Etcd.Tests.Channels;

/// <summary>
/// Goal: a call without an answer is sent again after an election, only then, and only if that is safe.
/// Method: a transport that the test answers by hand, in virtual time.
/// </summary>
public sealed class UnaryCallElectionTests
{
    private readonly VirtualTime _time = new();
    private readonly HandTransport _wire = new();

    private HandCall[] Txns => [.. _wire.Calls.Where(call => call.Sent is [TxnRequest])];

    [Theory]
    [InlineData(RepeatRule.Idempotent, 8, 2)]
    [InlineData(RepeatRule.Idempotent, 7, 1)]
    [InlineData(RepeatRule.WhenSafe, 8, 1)]
    [InlineData(RepeatRule.Never, 8, 1)]
    public async Task Only_a_repeatable_call_is_sent_again_and_only_in_a_new_term(RepeatRule rule, int term, int tries)
    {
        await using EtcdClient client = await ClientInTermAsync(7);
        Task<TxnResponse> txn = client.Kv.TxnAsync(new TxnRequest(), new CallOptions { Repeat = rule }).AsTask();

        AnswerProbesFor(seconds: 4, term);
        Txns[^1].Answer(new TxnResponse { Succeeded = true });

        Assert.True((await txn).Succeeded);
        Assert.Equal(tries, Txns.Length);
    }

    [Theory]
    [InlineData("m1", 7)]
    [InlineData("m2", 7)]
    [InlineData("m3", 7)]
    [InlineData("m1", 8)]
    [InlineData("m2", 8)]
    [InlineData("m3", 8)]
    public async Task A_call_does_not_stay_at_a_frozen_leader_that_was_replaced(string frozen, int knownTerm)
    {
        await using EtcdClient client = await ClientInTermAsync(knownTerm);
        _ = client.Kv.TxnAsync(new TxnRequest(), new CallOptions { Repeat = RepeatRule.Idempotent }).AsTask();

        AnswerProbesFor(seconds: 1, term: 8, frozen);

        Assert.NotEqual(frozen, Txns[^1].Endpoint.Host, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(7, true)]
    [InlineData(8, false)]
    public async Task A_watch_leaves_a_silent_member_that_has_missed_an_election(int term, bool stays)
    {
        await using EtcdClient client = await ClientInTermAsync(7);
        await using IEtcdWatcher watcher = client.Watch.Open(new WatchSpec(KeyRange.Single("k")));
        EtcdEndpoint first = _wire.Last.Endpoint;
        _ = client.Kv.TxnAsync(new TxnRequest(), new CallOptions { Repeat = RepeatRule.Idempotent }).AsTask();

        AnswerProbesFor(seconds: 2, term, frozen: stays ? null : first.Host);

        Assert.Equal(stays, Assert.Single(_wire.Open, call => call.Sent is [WatchRequest]).Endpoint == first);
    }

    [Fact]
    public async Task A_repeated_call_keeps_its_deadline_and_the_doubt_about_its_first_try()
    {
        await using EtcdClient client = await ClientInTermAsync(7);
        var options = new CallOptions { Repeat = RepeatRule.Idempotent };
        Task<TxnResponse> txn = client.Kv.TxnAsync(new TxnRequest(), options).AsTask();

        AnswerProbesFor(seconds: 4, term: 8);
        Txns[1].MayHaveLeft = false;
        _time.Advance(TimeSpan.FromSeconds(1.1));

        Assert.True(txn.IsCompleted);
        Assert.Equal(ErrorClass.Ambiguous, (await Assert.ThrowsAsync<EtcdException>(() => txn)).Class);
    }

    [Fact]
    public async Task A_login_that_may_not_list_the_members_learns_of_the_new_term_too()
    {
        await using EtcdClient client = await ClientInTermAsync(7);
        _ = client.Kv.GetAsync(KeyRange.Single("k")).AsTask();
        HandCall unanswered = _wire.Last;

        _time.Advance(TimeSpan.FromMilliseconds(500));
        _wire.Open.Where(call => call.Sent is [MemberListRequest]).ToList()
            .ForEach(probe => probe.Fail(EtcdErrorTexts.PermissionDenied));
        Array.ForEach(Txns, probe => probe.Answer(new TxnResponse { Header = new ResponseHeader { RaftTerm = 8 } }));
        _time.Advance(TimeSpan.FromMilliseconds(500));

        Assert.True(unanswered.IsAborted);
        Assert.Single(_wire.Open, call => call.Sent is [RangeRequest]);
    }

    private async Task<EtcdClient> ClientInTermAsync(int term)
    {
        EtcdClient client = _wire.Client(_time, endpoints: 3);
        Task<RangeResponse> read = client.Kv.GetAsync(KeyRange.Single("k")).AsTask();
        _wire.Last.Answer(new RangeResponse { Header = new ResponseHeader { RaftTerm = (ulong)term } });
        await read;
        return client;
    }

    private void AnswerProbesFor(int seconds, int term, string? frozen = null)
    {
        for (int i = 0; i < seconds * 10; i++)
        {
            _time.Advance(TimeSpan.FromMilliseconds(100));
            IEnumerable<HandCall> served =
                _wire.Open.Where(call => !call.Endpoint.Host.Equals(frozen, StringComparison.Ordinal));
            foreach (HandCall probe in served.Where(call => call.Sent is [MemberListRequest]).ToArray())
            {
                probe.Answer(new MemberListResponse { Header = new ResponseHeader { RaftTerm = (ulong)term } });
            }
        }
    }
}
