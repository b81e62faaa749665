using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Reactors.Watcher;

/// <summary>
/// Goal: every event above the watermark is taken once, whatever comes twice, late or from elsewhere (W5, W7, W14, L2).
/// Method: examples; then a random history that is delivered in random, overlapping pieces.
/// </summary>
public sealed class WatchCursorTests
{
    private readonly WatchCursor _cursor = new(App.Prefix);

    public WatchCursorTests() => _cursor.Reset(10);

    [Fact]
    public void W5_The_watermark_comes_from_events_never_from_a_header()
    {
        // gazette#336: a watch that catches up gets old events under the newest header.
        Assert.Single(_cursor.Take(Batch(header: 99, completeTo: 12, Put("a", 12))));
        Assert.Equal(12, _cursor.Watermark);

        Assert.Single(_cursor.Take(Batch(header: 99, completeTo: 15, Put("a", 15))));
        Assert.Equal(15, _cursor.Watermark);
    }

    [Fact]
    public void W7_What_is_old_is_dropped_and_counted_for_puts_and_deletes_alike()
    {
        Assert.Empty(_cursor.Take(Batch(header: 10, completeTo: 10, Put("a", 9), Delete("b", 10))));
        Assert.Equal((2, 10), (_cursor.Duplicates, _cursor.Watermark));
    }

    [Fact]
    public void W8_Progress_raises_the_watermark_only_as_far_as_it_vouches()
    {
        _cursor.Take(Batch(header: 50, completeTo: 0));
        Assert.Equal(10, _cursor.Watermark);
        _cursor.Take(Batch(header: 50, completeTo: 50));
        Assert.Equal(50, _cursor.Watermark);
        _cursor.Take(Batch(header: 50, completeTo: 40));
        Assert.Equal(50, _cursor.Watermark);
    }

    [Fact]
    public void W14_A_key_outside_the_prefix_is_dropped_and_counted()
    {
        Event other = Put("a", 12);
        other.Kv.Key = ByteString.CopyFromUtf8("/app2/a");

        Assert.Single(_cursor.Take(Batch(header: 12, completeTo: 12, other, Put("b", 12))));
        Assert.Equal(1, _cursor.Outside);
    }

    [Fact]
    public void A_change_has_the_key_as_it_is_and_a_delete_has_none()
    {
        ImmutableArray<FeedChange> changes = _cursor.Take(Batch(13, 13, Put("a", 12), Delete("b", 13)));

        Assert.Equal((12, 3, 5, 7, "v"), (
            changes[0].State!.ModRevision, changes[0].State!.CreateRevision, changes[0].State!.Version,
            changes[0].State!.LeaseId, changes[0].State!.Value.ToStringUtf8()));
        Assert.Equal(new FeedChange(App.Numbers.At("b").Key, null, 13), changes[1]);
    }

    [Fact]
    public void L2_Every_revision_is_taken_once_and_in_order_however_it_is_delivered()
    {
        Gen<(int Back, int Length)[]> pieces =
            (from back in Gen.Choose(0, 5) from length in Gen.Choose(0, 6) select (back, length)).ArrayOf();
        Prop.ForAll(pieces.ToArbitrary(), all =>
        {
            var cursor = new WatchCursor(App.Prefix);
            cursor.Reset(10);
            var taken = new List<long>();
            foreach ((int back, int length) in all)
            {
                long from = Math.Max(1, cursor.Watermark + 1 - back);
                Event[] events = [.. Enumerable.Range(0, length).SelectMany(
                    i => new[] { Put("a", from + i), Put("b", from + i) })];
                taken.AddRange(cursor.Take(Batch(99, 0, events)).Select(change => change.Revision));
            }

            return taken.SequenceEqual(Enumerable.Range(11, taken.Count / 2).SelectMany(i => new long[] { i, i }))
                && cursor.Watermark == 10 + (taken.Count / 2);
        }).QuickCheckThrowOnFailure();
    }

    private static WatchBatch Batch(long header, long completeTo, params Event[] events) =>
        new(events, new ResponseHeader { Revision = header }, IsPartial: false) { CompleteTo = completeTo };

    private static Event Put(string id, long revision) => new()
    {
        Kv = new KeyValue
        {
            Key = App.Numbers.At(id).Key.Bytes,
            Value = ByteString.CopyFromUtf8("v"),
            CreateRevision = 3,
            ModRevision = revision,
            Version = 5,
            Lease = 7,
        },
    };

    private static Event Delete(string id, long revision) => new()
    {
        Type = Event.Types.EventType.Delete,
        Kv = new KeyValue { Key = App.Numbers.At(id).Key.Bytes, ModRevision = revision },
    };
}
