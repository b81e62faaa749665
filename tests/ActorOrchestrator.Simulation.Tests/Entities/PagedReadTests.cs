using ActorOrchestrator.Etcd;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: a paged read suits values of any size, and a lost page does not end it.
/// Method: an etcd in memory, in virtual time.
/// </summary>
public sealed class PagedReadTests
{
    private const int ChunkBytes = 80_000;

    private static readonly KeyRange All = KeyRange.Prefix("/a/");

    [Fact]
    public void No_page_of_large_values_exceeds_two_mebibytes()
    {
        ModelEtcd etcd = Filled(keys: 100, ChunkBytes, FaultPlan.None);

        List<RangePage> pages = Read(etcd);

        Assert.Equal([16, 16, 16, 16, 16, 16, 4], pages.Select(page => page.Kvs.Count));
    }

    [Fact]
    public void A_thousand_small_keys_take_two_requests()
    {
        ModelEtcd etcd = Filled(keys: 1_000, valueBytes: 100, FaultPlan.None);

        Assert.Equal([16, 984], Read(etcd).Select(page => page.Kvs.Count));
    }

    [Fact]
    public void A_page_that_has_grown_among_small_values_does_not_bring_all_large_ones_at_once()
    {
        ModelEtcd etcd = Filled(keys: 20, valueBytes: 1, FaultPlan.None);
        string large = new('x', 1 << 20);
        Assert.All(Enumerable.Range(0, 34), key => etcd.Foreign([new ForeignWrite($"/a/large/{key}", large)]));

        List<RangePage> pages = Read(etcd);

        Assert.Equal(54, pages.Sum(page => page.Kvs.Count));
        Assert.InRange(pages.Max(page => page.Kvs.Sum(stored => stored.Value.Length)), 0, 32 << 20);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(10)]
    public void Pages_shrink_to_one_key_if_no_more_can_be_received(int? size)
    {
        ModelEtcd etcd = Filled(keys: 20, ChunkBytes, FaultPlan.None);
        PagingOptions? paging = size is { } keys ? new PagingOptions { PageSize = keys } : null;

        List<RangePage> pages = Read(etcd, paging, client => client.MaxReceiveBytes = 100_000);

        Assert.Equal(Enumerable.Repeat(1, 20), pages.Select(page => page.Kvs.Count));
    }

    [Fact]
    public void After_a_page_has_missed_its_deadline_the_read_continues_behind_the_last_key_with_smaller_pages()
    {
        FaultPlan faults = FaultPlan.None.With(
            new FaultTrigger.Call(2), new Fault.DropResponse(LostAnswer.Silence), new FaultMatch("Range"));
        ModelEtcd etcd = Filled(keys: 60, ChunkBytes, faults);

        List<RangePage> pages = Read(etcd);

        Assert.Equal([16, 1, 2, 4, 8, 8, 8, 8, 5], pages.Select(page => page.Kvs.Count));
        Assert.Equal(60, pages.SelectMany(page => page.Kvs).DistinctBy(stored => stored.Key).Count());
    }

    [Fact]
    public void A_silent_etcd_ends_the_read_after_one_smaller_page()
    {
        FaultPlan faults = FaultPlan.None.With(
            new FaultTrigger.Chance(1), new Fault.DropResponse(LostAnswer.Silence), new FaultMatch("Range"));
        ModelEtcd etcd = Filled(keys: 1, valueBytes: 1, faults);

        Assert.Throws<EtcdException>(() => Read(etcd));

        Assert.Equal([16, 1], LimitsOf(etcd).Distinct());
    }

    [Fact]
    public void A_refused_page_is_not_read_again()
    {
        FaultPlan faults =
            FaultPlan.None.With(new FaultTrigger.Call(2), new Fault.DenyPermission(), new FaultMatch("Range"));
        ModelEtcd etcd = Filled(keys: 20, valueBytes: 1, faults);

        Assert.Throws<EtcdException>(() => Read(etcd));

        Assert.Equal([16, 1_000], LimitsOf(etcd));
    }

    private static IEnumerable<long> LimitsOf(ModelEtcd etcd) =>
        etcd.History.Calls.Select(call => call.Request).OfType<RangeRequest>().Select(page => page.Limit);

    private static ModelEtcd Filled(int keys, int valueBytes, FaultPlan faults)
    {
        var etcd = new ModelEtcd(new ModelEtcdOptions { Faults = faults });
        foreach (int[] some in Enumerable.Range(0, keys).Chunk(10))
        {
            etcd.Foreign([.. some.Select(key => new ForeignWrite($"/a/{key:D4}", new string('x', valueBytes)))]);
        }

        return etcd;
    }

    private static List<RangePage> Read(
        ModelEtcd etcd, PagingOptions? paging = null, Action<EtcdClientOptions>? configure = null) =>
        etcd.Time.Run(async () =>
        {
            await using IEtcdClient client = etcd.CreateClient("test", configure);
            return await client.Kv.RangePagesAsync(All, paging).ToListAsync();
        });
}
