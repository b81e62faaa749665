using ActorOrchestrator.Etcd.Kv;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Reactors.Watcher;

/// <summary>
/// Goal: the pages of a list are all keys of one revision, each once, and follow the size of what they bring (W1, W2).
/// Method: a real store that is written to between the pages; then pages of given weight.
/// </summary>
public sealed class PagePlanTests
{
    [Fact]
    public void W1_All_pages_together_are_the_content_at_one_revision()
    {
        Gen<(int, int)> runs = from keys in Gen.Choose(0, 60) from page in Gen.Choose(1, 9) select (keys, page);
        Prop.ForAll(runs.ToArbitrary(), run =>
        {
            (int keys, int size) = run;
            var store = new HandStore();
            for (int i = 0; i < keys; i++)
            {
                Put(store, $"/app/k{i}", 10);
            }

            var plan = new PagePlan(App.Prefix.Range, size, size, long.MaxValue);
            RangeRequest request = plan.First();
            Assert.Equal(0, request.Revision);
            var listed = new List<KeyValue>();
            for (bool more = true; more; request = plan.Next())
            {
                RangeResponse page = store.Range(request);
                page.Header = new ResponseHeader { Revision = store.Revision };
                listed.AddRange(page.Kvs);
                more = plan.Take(page);
                Put(store, $"/app/k{store.Revision}new", 10); // Behind and before the pages that are left.
            }

            IEnumerable<KeyValue> content = store.Range(new RangeRequest
            {
                Key = App.Prefix.Range.Key,
                RangeEnd = App.Prefix.Range.End,
                Revision = plan.Revision,
            }).Kvs;
            return plan.Revision == keys + 1 && listed.SequenceEqual(content);
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void W2_The_page_doubles_while_it_is_light_and_shrinks_to_fit_when_it_is_heavy()
    {
        var plan = new PagePlan(App.Prefix.Range, keys: 10, keysMax: 50, bytesWanted: 1_000);
        Assert.Equal(10, plan.First().Limit);

        Assert.Equal(20, After(plan, bytes: 499));
        Assert.Equal(20, After(plan, bytes: 500));
        Assert.Equal(20, After(plan, bytes: 1_000));
        Assert.Equal(10, After(plan, bytes: 1_001));
        Assert.Equal([20, 40, 50, 50], Enumerable.Range(0, 4).Select(_ => After(plan, bytes: 1)));
        Assert.Equal([5, 1, 1], Enumerable.Range(0, 3).Select(_ => After(plan, bytes: 9_999)));
    }

    [Fact]
    public void W3_A_list_that_begins_anew_has_a_new_revision_and_keeps_its_size()
    {
        var plan = new PagePlan(App.Prefix.Range, keys: 10, keysMax: 50, bytesWanted: 1_000);
        After(plan, bytes: 1);
        Assert.Equal(7, plan.Revision);

        RangeRequest first = plan.First();

        Assert.Equal((0, 20, App.Prefix.Range.Key), (first.Revision, first.Limit, first.Key));
    }

    [Fact]
    public void W2_Pages_stay_small_after_one_was_lost_until_the_list_is_complete()
    {
        const int Mega = 1024 * 1024;
        var plan = new PagePlan(App.Prefix.Range, keys: 40, keysMax: 1_000, bytesWanted: 8 * Mega);
        plan.First();

        plan.Lose();
        Assert.Equal(20, plan.Next().Limit);
        Assert.Equal(20, After(plan, bytes: 2 * Mega));
        plan.Lose();
        plan.Lose();
        plan.Lose();
        Assert.Equal(2, After(plan, bytes: Mega)); // What is smaller is only slower.

        Assert.False(plan.Take(new RangeResponse { Header = new ResponseHeader() }));
        Assert.Equal(4, After(plan, bytes: 2 * Mega));
    }

    [Fact]
    public void Pages_exceed_two_mebibytes_only_while_very_many_keys_are_left()
    {
        const int KeyBytes = 250;
        var plan = PagePlan.For(App.Prefix.Range, new PagingOptions());
        var stored = new KeyValue { Key = ByteString.CopyFrom(new byte[KeyBytes]) };
        long walked = 0;
        long lastLimit = 0;

        for (long left = 1_000_000; left > 0; left -= lastLimit)
        {
            lastLimit = plan.Next().Limit;
            walked += left;
            var page = new RangeResponse { More = left > lastLimit, Count = left, Header = new ResponseHeader() };
            page.Kvs.Add(Enumerable.Repeat(stored, (int)Math.Min(left, lastLimit)));
            plan.Take(page);
        }

        // With pages of 2 MiB, etcd would walk 65 million keys.
        Assert.InRange(walked, 0, 16_000_000);
        Assert.InRange(lastLimit * KeyBytes, 0, 2 * 1024 * 1024);
    }

    private static long After(PagePlan plan, int bytes)
    {
        var page = new RangeResponse { More = true, Header = new ResponseHeader { Revision = 7 } };
        page.Kvs.Add(new KeyValue
        {
            Key = ByteString.CopyFromUtf8("k"),
            Value = ByteString.CopyFrom(new byte[bytes - 1]),
        });
        Assert.True(plan.Take(page));
        return plan.Next().Limit;
    }

    private static void Put(HandStore store, string key, int bytes) => store.Put(new PutRequest
    {
        Key = ByteString.CopyFromUtf8(key),
        Value = ByteString.CopyFrom(new byte[bytes]),
    });
}
