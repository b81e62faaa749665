using ActorOrchestrator.Testing.Model;
using static ActorOrchestrator.Etcd.Protocol.RangeRequest.Types;
using Chunks = ActorOrchestrator.Testing.Tests.Model.WireCall<
    ActorOrchestrator.Etcd.Protocol.RangeRequest, ActorOrchestrator.Etcd.Protocol.RangeStreamResponse>;

namespace ActorOrchestrator.Testing.Tests.Model;

/// <summary>
/// Goal: the chunks of RangeStream are the answer of Range, and as consistent.
/// Method: the engine's services on the wire; sizes and refusals are those of etcd 3.7.4.
/// </summary>
public sealed class ModelRangeStreamTests
{
    private readonly ModelEtcd _etcd = new(new ModelEtcdOptions { Members = 3, HistoryMax = 0 });
    private readonly Wire _wire;

    public ModelRangeStreamTests() => _wire = new Wire(_etcd);

    [Fact]
    public void The_chunks_merged_are_the_range_and_only_the_last_has_more_than_keys()
    {
        Fill(45, bytes: 1);
        _wire.Delete("/007");
        _wire.Put("/030", "new");

        foreach (RangeRequest request in
            from keys in new[] { ("/", "0"), ("/020", "\0"), ("/007", ""), ("/008", ""), ("/9", "/1") }
            from limit in (int[])[-1, 0, 1, 10, 30, 44, 45]
            from revision in (int[])[0, 20, 46]
            from form in Enumerable.Range(0, 3)
            select new RangeRequest
            {
                Key = Wire.Bytes(keys.Item1),
                RangeEnd = Wire.Bytes(keys.Item2),
                Limit = limit,
                Revision = revision,
                KeysOnly = form is 1,
                CountOnly = form is 2,
                SortOrder = form is 1 ? SortOrder.Ascend : SortOrder.None,
            })
        {
            Chunks call = _wire.Finish(EtcdMethods.RangeStream, request);

            Assert.Equal(_wire.Call(EtcdMethods.Range, request), Merged(call));
            Assert.All(call.Received[..^1], chunk => Assert.True(
                chunk.RangeResponse is { Header: null, Count: 0, More: false, Kvs.Count: > 0 }));
        }
    }

    [Theory]
    [InlineData(300, 10_000, "10 20 40 80 80 70")]
    [InlineData(5, 700_000, "2 2 1")]
    [InlineData(10, 1, "10")]
    [InlineData(0, 1, "0")]
    public void Chunks_double_until_they_are_near_the_size_of_a_request(int keys, int bytes, string counts)
    {
        Fill(keys, bytes);

        Chunks call = _wire.Finish(EtcdMethods.RangeStream, All());

        Assert.Equal(counts, string.Join(' ', call.Received.Select(chunk => chunk.RangeResponse.Kvs.Count)));
    }

    [Fact]
    public void A_member_without_a_majority_streams_only_what_is_serializable()
    {
        Fill(1, bytes: 1);
        _etcd.Isolate("model-2");
        _wire.Put("/001");
        var cut = new Wire(_etcd, "b") { Member = 1, Timeout = TimeSpan.FromSeconds(20) };

        Assert.Empty(cut.Finish(EtcdMethods.RangeStream, All()).Received);
        Assert.Single(Merged(cut.Finish(EtcdMethods.RangeStream, new RangeRequest(All()) { Serializable = true })).Kvs);
    }

    [Fact]
    public void What_a_range_refuses_is_refused_and_so_are_orders_and_filters()
    {
        Fill(3, bytes: 1);
        _wire.Call(EtcdMethods.Compact, new CompactionRequest { Revision = 3 });
        EtcdError sort = EtcdErrorTexts.Unimplemented with { Text = "RangeStream does not support custom sort orders" };
        EtcdError filter = EtcdErrorTexts.Unimplemented with { Text = "RangeStream does not support revision filters" };

        Refused(new RangeRequest(), EtcdErrorTexts.KeyNotProvided);
        Refused(new RangeRequest(All()) { Revision = 2 }, EtcdErrorTexts.Compacted);
        Refused(new RangeRequest(All()) { Revision = 5 }, EtcdErrorTexts.FutureRevision);
        Refused(new RangeRequest(All()) { SortOrder = (SortOrder)3 }, EtcdErrorTexts.InvalidSortOption);
        Refused(new RangeRequest(All()) { SortOrder = SortOrder.Descend }, sort);
        Refused(new RangeRequest(All()) { SortTarget = SortTarget.Mod }, sort);
        Refused(new RangeRequest(All()) { MaxCreateRevision = 3 }, filter);

        void Refused(RangeRequest request, EtcdError error) => _wire.Refused(EtcdMethods.RangeStream, request, error);
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(-1, 0)]
    [InlineData(0, 5)]
    [InlineData(1, -1)]
    public void An_unknown_order_or_target_is_refused_also_inside_a_transaction(int order, int target)
    {
        var range = new RangeRequest(All()) { SortOrder = (SortOrder)order, SortTarget = (SortTarget)target };
        var inner = new TxnRequest { Failure = { new RequestOp { RequestRange = range } } };

        _wire.Refused(EtcdMethods.Range, range, EtcdErrorTexts.InvalidSortOption);
        _wire.Refused(
            EtcdMethods.Txn, new TxnRequest { Success = { new RequestOp { RequestTxn = inner } } },
            EtcdErrorTexts.InvalidSortOption);
    }

    [Theory]
    [InlineData("3.6.17", 7)]
    [InlineData("3.7.4", 0)]
    public void Keys_without_values_lack_their_leases_from_3_7_on(string version, long shown)
    {
        var wire = new Wire(new ModelEtcd(new ModelEtcdOptions { Version = version }));
        wire.Grant(7, 60);
        wire.Put("/a", lease: 7);
        var keys = new RangeRequest(All()) { KeysOnly = true };
        var txn = new TxnRequest { Success = { new RequestOp { RequestRange = keys } } };

        Assert.Equal(shown, wire.Call(EtcdMethods.Range, keys).Kvs[0].Lease);
        Assert.Equal(shown, Merged(wire.Finish(EtcdMethods.RangeStream, keys)).Kvs[0].Lease);
        Assert.Equal(shown, wire.Call(EtcdMethods.Txn, txn).Responses[0].ResponseRange.Kvs[0].Lease);
        Assert.Equal(7, wire.Get("/a").Kvs[0].Lease);
    }

    private static RangeRequest All() => new() { Key = Wire.Bytes("/"), RangeEnd = Wire.Bytes("0") };

    private static RangeResponse Merged(Chunks call)
    {
        Assert.Equal(GrpcStatusCode.OK, call.End?.Status);
        var merged = new RangeResponse();
        call.Received.ForEach(chunk => merged.MergeFrom(chunk.RangeResponse));
        return merged;
    }

    private void Fill(int keys, int bytes)
    {
        for (int i = 0; i < keys; i++)
        {
            _wire.Put($"/{i:D3}", new string('x', bytes));
        }
    }
}
