using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: one answer tells what has become of a transaction, and which guard failed (C5, the first rows of 8.5).
/// Method: a real store in each state that the transaction can meet.
/// </summary>
public sealed class TxnVerdictTests
{
    private readonly CommitStand _stand = new();

    public TxnVerdictTests()
    {
        _stand.Put("/app/n/a", "1");
        _stand.Put(Marker, "inc.1.0");
        _stand.Watch();
        _stand.Commit(PatchGroup.Named("g")
            .Mutate(App.Numbers, "a", _ => Patch.Set(2L))
            .Mutate(App.Numbers, "new", _ => Patch.Set(2L)));
    }

    private string Marker => _stand.Tree.Marker.ToString();

    [Fact]
    public void Succeeded_is_committed() => Assert.Equal(new TxnVerdict.Committed(5), Read());

    [Fact]
    public void With_this_transactions_marker_an_earlier_sending_was_applied()
    {
        Read();
        _stand.Put("/app/n/a", "7");

        Assert.Equal(new TxnVerdict.Committed(5), Read());
    }

    [Fact]
    public void That_it_was_applied_counts_more_than_that_the_fence_is_gone_by_now()
    {
        Read();
        _stand.Delete(TreeStand.Fence.Key.ToString());

        Assert.Equal(new TxnVerdict.Committed(5), Read());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Without_its_fence_it_is_fenced_whatever_else_is_different(bool isRecreated)
    {
        _stand.Delete(TreeStand.Fence.Key.ToString());
        _stand.Put("/app/n/a", "7");
        _stand.Put(Marker, "other.1.1");
        if (isRecreated)
        {
            _stand.Put(TreeStand.Fence.Key.ToString(), "m");
        }

        Assert.Equal(new TxnVerdict.Fenced(FenceLoss.KeyGone), Read());
    }

    [Fact]
    public void With_another_incarnations_marker_it_is_fenced()
    {
        _stand.Put(Marker, "other.1.1");

        Assert.Equal(new TxnVerdict.Fenced(FenceLoss.MarkerTaken), Read());
    }

    [Theory]
    [InlineData("inc.0.3", 5)]
    [InlineData("resolve:inc.0.3", 5)]
    [InlineData(null, 0)]
    public void With_an_own_marker_or_none_it_is_a_conflict(string? marker, long seen)
    {
        _ = marker is null ? _stand.Delete(Marker) : _stand.Put(Marker, marker);

        SeenKey failed = Assert.Single(Assert.IsType<TxnVerdict.Conflict>(Read()).Failed);

        Assert.Equal((Marker, 4, seen), (failed.Guard.Key.ToString(), failed.Guard.ModRevision, failed.ModRevision));
    }

    [Fact]
    public void C5_Each_guard_that_failed_is_named_with_what_is_there()
    {
        _stand.Delete("/app/n/a");
        _stand.Put("/app/n/new", "x");

        var conflict = Assert.IsType<TxnVerdict.Conflict>(Read());

        Assert.Equal(
            [("/app/n/a", 3, 0), ("/app/n/new", 0, 6)],
            conflict.Failed.Select(one => (one.Guard.Key.ToString(), one.Guard.ModRevision, one.ModRevision)));
        Assert.Equal("n/{id}", conflict.Failed[0].Guard.Template);
    }

    [Fact]
    public void An_absent_key_that_came_and_went_is_known_by_its_epoch()
    {
        // 8.4: both times it is absent, and a compare of the key alone would hold.
        _stand.Put("/app/n/new", "x");
        _stand.Delete("/app/n/new");
        _stand.Put("/app/__ao__/epoch/n/", "somebody");

        SeenKey failed = Assert.Single(Assert.IsType<TxnVerdict.Conflict>(Read()).Failed);

        Assert.Equal("/app/__ao__/epoch/n/", failed.Guard.Key.ToString());
    }

    // What the loop has sent, in a plan that knows as much as the loop's own.
    private TxnVerdict Read()
    {
        TxnRequest request = _stand.Waiting!;
        var guards = request.Compare.Skip(2).Select(one => new KeyGuard(
            new EtcdKey(one.Key), one.ModRevision, "n/{id}"));
        TxnResponse answer = _stand.ApplyLate(request);
        return TxnVerdict.Read(new TxnPlan(request, "inc.1.1", 4, [], [.. guards], HasFence: true), answer, "inc");
    }
}
