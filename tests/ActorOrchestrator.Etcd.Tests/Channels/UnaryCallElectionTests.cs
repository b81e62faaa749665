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
        Assert.Equal((tries, tries), (Txns.Length, Txns.DistinctBy(call => call.Endpoint).Count()));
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

    private async Task<EtcdClient> ClientInTermAsync(int term)
    {
        EtcdClient client = _wire.Client(_time, endpoints: 3);
        Task<RangeResponse> read = client.Kv.GetAsync(KeyRange.Single("k")).AsTask();
        _wire.Last.Answer(new RangeResponse { Header = new ResponseHeader { RaftTerm = (ulong)term } });
        await read;
        return client;
    }

    private void AnswerProbesFor(int seconds, int term)
    {
        for (int i = 0; i < seconds * 10; i++)
        {
            _time.Advance(TimeSpan.FromMilliseconds(100));
            foreach (HandCall probe in _wire.Open.Where(call => call.Sent is [MemberListRequest]).ToArray())
            {
                probe.Answer(new MemberListResponse { Header = new ResponseHeader { RaftTerm = (ulong)term } });
            }
        }
    }
}
