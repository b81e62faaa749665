using ActorOrchestrator.Reactors.Watcher;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.Reactors.Watcher.WatcherProtocol;

namespace ActorOrchestrator.Tests.Reactors.Watcher;

/// <summary>
/// Goal: the state gets all keys of one revision, then every change after it, whatever happens to list and watch
/// (section 4).
/// Method: the loop with the real client; pages, events, silence and errors are given by hand.
/// </summary>
public sealed class WatchLoopTests
{
    private readonly FeedStand _stand = new();

    private HandPeer State => _stand.State;

    [Fact]
    public void W1_W4_The_watch_begins_behind_the_revision_of_the_list()
    {
        HandCall<RangeRequest, RangeResponse> first = _stand.Tree.Etcd.Expect(EtcdMethods.Range);
        Assert.Equal((0, App.Prefix.Range.Key, App.Prefix.Range.End, false), (
            first.Request.Revision, first.Request.Key, first.Request.RangeEnd, first.Request.Serializable));
        first.Answer(FeedStand.Page(10, more: true, "a"));
        HandCall<RangeRequest, RangeResponse> second = _stand.Tree.Etcd.Expect(EtcdMethods.Range);
        Assert.Equal((10, "/app/n/a\0"), (second.Request.Revision, second.Request.Key.ToStringUtf8()));
        second.Answer(FeedStand.Page(99, more: false, "b"));

        Assert.Null(State.Expect<ListBegan>().Reason);
        Assert.Single(State.Expect<ListPage>().States);
        Assert.Single(State.Expect<ListPage>().States);
        Assert.Equal(10, State.Expect<ListCompleted>().Revision);
        Assert.Equal(11, _stand.Watched().StartRevision);

        _stand.Send(12, "a");
        Changed changed = State.Expect<Changed>();
        Assert.Equal((12, 12), (changed.Revision, changed.Changes.Single().Revision));
    }

    [Fact]
    public void W3_Compaction_while_paging_begins_the_list_anew_and_is_told_when_it_goes_on()
    {
        TimeSpan pause = TimeSpan.Zero;
        for (int tries = 1; tries <= 8; tries++)
        {
            TimeSpan since = _stand.Tree.Time.Elapsed;
            _stand.Tree.Time.RunUntil(() => !_stand.Tree.Etcd.Waiting.IsEmpty);
            pause = _stand.Tree.Time.Elapsed - since;
            _stand.Tree.Etcd.Expect(EtcdMethods.Range).Answer(FeedStand.Page(tries * 10, more: true, "a"));
            _stand.Tree.Etcd.Expect(EtcdMethods.Range).Fail(EtcdErrorTexts.Compacted);
        }

        Assert.InRange(pause, TimeSpan.FromMilliseconds(100), TimeSpan.FromSeconds(1)); // It grows.
        object[] told = [.. State.TakeAll<object>()];
        Assert.Equal("AO-WAT-2004", Assert.Single(told.OfType<FeedDegraded>()).Why.Code);
        Assert.Empty(told.OfType<FeedRecovered>());
        Assert.Equal(8, told.OfType<ListBegan>().Count());

        _stand.Tree.Time.RunUntil(() => !_stand.Tree.Etcd.Waiting.IsEmpty);
        _stand.Tree.Etcd.Expect(EtcdMethods.Range).Answer(FeedStand.Page(100, more: false, "a"));
        Assert.Single(State.TakeAll<object>().OfType<FeedRecovered>());

        _stand.Watched();
        _stand.Tree.Carrier.Tell(new Resync(ResyncReason.Requested));
        _stand.Tree.Etcd.Expect(EtcdMethods.Range).Fail(EtcdErrorTexts.Compacted);
        Assert.Empty(State.TakeAll<object>().OfType<FeedDegraded>()); // It counts anew.
    }

    [Fact]
    public void W1_A_page_that_takes_too_long_is_asked_for_again_with_half_the_keys()
    {
        _stand.Tree.Etcd.Expect(EtcdMethods.Range).Answer(FeedStand.Page(10, more: true, "a"));
        RangeRequest lost = _stand.Tree.Etcd.Expect(EtcdMethods.Range).Receive();

        _stand.Tree.Time.RunUntil(() => !_stand.Tree.Etcd.Waiting.IsEmpty);
        HandCall<RangeRequest, RangeResponse> again = _stand.Tree.Etcd.Expect(EtcdMethods.Range);

        Assert.Equal(new RangeRequest(lost) { Limit = lost.Limit / 2 }, again.Receive());
        again.Answer(FeedStand.Page(10, more: false, "b"));
        object[] told = [.. State.TakeAll<object>()];
        Assert.Single(told.OfType<ListBegan>());
        Assert.Equal(2, told.OfType<ListPage>().Count());
        Assert.Equal(10, Assert.Single(told.OfType<ListCompleted>()).Revision);
    }

    [Fact]
    public void W9_Compaction_while_watching_lists_anew_at_once()
    {
        _stand.Load(10);
        _stand.Cancel(new WatchResponse { CompactRevision = 50 });

        Assert.Equal(ResyncReason.Compacted, State.Expect<ListBegan>().Reason);
        _stand.Tree.Etcd.Expect(EtcdMethods.Range).Answer(FeedStand.Page(60, more: false, "a"));
        Assert.Equal(61, _stand.Watched().StartRevision);
    }

    [Fact]
    public void W13_Who_is_slow_is_not_sent_more()
    {
        _stand.Load(10);
        for (int i = 1; i <= Limits.FeedWindow * 2; i++)
        {
            _stand.Send(10 + i, "a");
        }

        Assert.Equal(4, State.TakeAll<Changed>().Count(changed => changed.WantsReceipt));
        _stand.Tree.Carrier.Tell(new Applied());
        ImmutableArray<Changed> more = State.TakeAll<Changed>();
        Assert.Equal((11 + Limits.FeedWindow, Limits.FeedWindow / 4), (more[0].Revision, more.Length));
    }

    [Fact]
    public void W13_Nor_is_who_has_many_bytes_to_take()
    {
        _stand.Load(10);
        int half = (int)(Limits.FeedWindowBytes / 2);
        for (int i = 1; i <= 4; i++)
        {
            _stand.Send(10 + i, "a", half);
            _stand.Tree.Carrier.ThrowIfFaulted();
        }

        Assert.Equal(2, State.TakeAll<Changed>().Length);
        _stand.Tree.Carrier.Tell(new Applied());
        Assert.Single(State.TakeAll<Changed>());
    }

    [Fact]
    public void W8_Progress_says_how_far_the_store_is_and_whether_all_was_delivered()
    {
        _stand.Load(10);
        _stand.Progress(20);
        Assert.Equal(new Advanced(20, IsSure: true), State.Expect<Advanced>());
        _stand.Send(15, "a"); // Below the watermark now.
        State.ExpectNothing();
    }

    [Fact]
    public void W10_A_silent_watch_is_asked_after_5_seconds_and_replaced_after_10()
    {
        _stand.Load(10);
        _stand.Send(12, "a");
        _stand.Tree.Time.Advance(TimeSpan.FromSeconds(3));
        _stand.Send(13, "a");

        _stand.Tree.Time.Advance(TimeSpan.FromSeconds(4.9));
        Assert.Throws<InvalidOperationException>(_stand.Stream.Receive);
        _stand.Tree.Time.Advance(TimeSpan.FromSeconds(0.1));
        Assert.NotNull(_stand.Stream.Receive().ProgressRequest);
        _stand.Tree.Time.Advance(TimeSpan.FromSeconds(4.9));
        Assert.Throws<InvalidOperationException>(_stand.Stream.Receive);
        _stand.Tree.Time.Advance(TimeSpan.FromSeconds(0.1));

        Assert.Equal(14, _stand.Watched().StartRevision);
    }

    [Fact]
    public void W10_A_watch_that_answers_is_kept()
    {
        _stand.Load(10);
        for (int i = 0; i < 10; i++)
        {
            _stand.Tree.Time.Advance(TimeSpan.FromSeconds(5));
            Assert.NotNull(_stand.Stream.Receive().ProgressRequest);
            _stand.Progress(10);
        }
    }

    [Fact]
    public void W10_Who_waits_for_a_revision_has_the_watch_asked_and_then_replaced()
    {
        _stand.Load(10);
        _stand.Tree.Carrier.Tell(new Probe(Reconnect: false));
        Assert.NotNull(_stand.Stream.Receive().ProgressRequest);
        _stand.Tree.Carrier.Tell(new Probe(Reconnect: true));
        Assert.Equal(11, _stand.Watched().StartRevision);
        _stand.Tree.Carrier.Tell(new Resync(ResyncReason.Silent));
        Assert.Equal(ResyncReason.Silent, State.Expect<ListBegan>().Reason);
        Assert.NotNull(_stand.Stream.Receive().CancelRequest); // Nothing more is sent meanwhile.
    }

    [Fact]
    public void W10_The_times_are_those_of_the_options()
    {
        var stand = new FeedStand(options =>
            (options.Advanced.WatchIdle, options.Advanced.WatchSilent) =
                (TimeSpan.FromSeconds(4), TimeSpan.FromSeconds(6)));
        stand.Load(10);
        stand.Tree.Time.Advance(TimeSpan.FromSeconds(4));
        Assert.NotNull(stand.Stream.Receive().ProgressRequest);
        stand.Tree.Time.Advance(TimeSpan.FromSeconds(2));

        Assert.Equal(11, stand.Watched().StartRevision);
    }

    [Fact]
    public void W11_A_watch_that_is_refused_is_told_and_tried_again_after_a_pause()
    {
        _stand.Load(10);
        _stand.Cancel(new WatchResponse { CancelReason = EtcdErrorTexts.PermissionDenied.Text });

        Assert.StartsWith("AO-ETC-", State.Expect<FeedDegraded>().Why.Code);
        Assert.Single(_stand.Tree.Log.Of(2002));
        _stand.Tree.Time.Advance(TimeSpan.FromMilliseconds(75));
        Assert.Equal(11, _stand.Watched().StartRevision);
        _stand.Send(11, "a");
        State.Expect<FeedRecovered>();
    }

    [Theory]
    [InlineData(1, 9, "AO-WAT-2006")]
    [InlineData(2, 20, "AO-WAT-2005")]
    public void W12_Another_store_ends_the_tree(int cluster, long revision, string code)
    {
        _stand.Load(10);
        _stand.Tree.Carrier.Tell(new Resync(ResyncReason.Requested));
        RangeResponse page = FeedStand.Page(revision, more: false, "a");
        page.Header.ClusterId = (ulong)cluster;
        _stand.Tree.Etcd.Expect(EtcdMethods.Range).Answer(page);

        Assert.Equal(code, Assert.Throws<StoreChangedException>(_stand.Tree.Carrier.ThrowIfFaulted).Code);
    }

    [Fact]
    public void W12_A_member_that_lags_is_no_other_store()
    {
        _stand.Load(10);
        _stand.Progress(8);
        HandCall<RangeRequest, RangeResponse> question = _stand.Tree.Etcd.Expect(EtcdMethods.Range);
        Assert.False(question.Request.Serializable);
        question.Answer(FeedStand.Page(10, more: false));
        _stand.Tree.Carrier.ThrowIfFaulted();
        _stand.Progress(8);
        _stand.Tree.Etcd.Expect(EtcdMethods.Range).Answer(FeedStand.Page(9, more: false));
        Assert.Throws<StoreChangedException>(_stand.Tree.Carrier.ThrowIfFaulted);
    }

    [Fact]
    public void W1_An_answer_to_an_earlier_question_is_no_page()
    {
        _stand.Load(10);
        _stand.Progress(8);
        HandCall<RangeRequest, RangeResponse> question = _stand.Tree.Etcd.Expect(EtcdMethods.Range);
        _stand.Tree.Carrier.Tell(new Resync(ResyncReason.Requested));
        State.Expect<ListBegan>();

        question.Answer(FeedStand.Page(10, more: false));
        State.ExpectNothing();
    }
}
