using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: after a conflict a snapshot is good enough when it knows what was in the way, or is newer (C6).
/// Method: one guard that failed in each way, and snapshots on both sides of what it was told.
/// </summary>
public sealed class BaseWantedTests
{
    private static readonly EtcdKey Key = App.Numbers.At("a").Key;

    [Fact]
    public void A_key_that_was_written_has_to_be_seen()
    {
        BaseWanted wanted = After(guard: 3, seen: 12);

        Assert.False(wanted.IsMetBy(App.At(11, App.Number("a", 1, 3))));
        Assert.True(wanted.IsMetBy(App.At(12, App.Number("a", 2, 12))));
        Assert.True(wanted.IsMetBy(App.At(20, App.Number("a", 3, 15))));
        Assert.True(wanted.IsMetBy(App.At(20))); // It was deleted after that.
    }

    [Fact]
    public void A_key_that_was_deleted_has_to_be_gone()
    {
        BaseWanted wanted = After(guard: 3, seen: 0);

        Assert.False(wanted.IsMetBy(App.At(30, App.Number("a", 1, 3))));
        Assert.True(wanted.IsMetBy(App.At(12)));
        Assert.True(wanted.IsMetBy(App.At(13, App.Number("a", 1, 13)))); // It was created anew.
    }

    [Fact]
    public void Reserved_keys_and_ranges_count_as_well()
    {
        var marker = EtcdKey.Of("/app/__ao__/commit/m/r");
        var gone = new BaseWanted(0, [new SeenKey(new KeyGuard(marker, 5, ""), 0)]);
        var range = new BaseWanted(0, [new SeenKey(new KeyGuard(Key, 10, "", IsRange: true), 12)]);

        Assert.False(gone.IsMetBy(App.At(30, App.State(marker, "", 5))));
        Assert.True(gone.IsMetBy(App.At(30)));
        Assert.False(range.IsMetBy(App.At(11)));
        Assert.True(range.IsMetBy(App.At(12)));
    }

    [Fact]
    public void L3_No_base_is_older_than_the_trees_own_last_write()
    {
        Assert.False(BaseWanted.From(12).IsMetBy(App.At(11)));
        Assert.True(BaseWanted.From(12).IsMetBy(App.At(12)));
        Assert.False(BaseWanted.After(12).IsMetBy(App.At(12)));
        Assert.Equal((true, false), (BaseWanted.From(12).IsOwed, BaseWanted.After(12).IsOwed));
        Assert.False((After(guard: 3, seen: 5) with { AtLeast = 12 }).IsMetBy(App.At(11)));
    }

    private static BaseWanted After(long guard, long seen) =>
        new(0, [new SeenKey(new KeyGuard(Key, guard, ""), seen)]);
}
