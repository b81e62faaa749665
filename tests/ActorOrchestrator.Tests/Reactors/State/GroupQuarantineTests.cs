using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.State;

/// <summary>
/// Goal: a group that would fail again is set aside by name, and comes back (section 9).
/// Method: one group that fails again and again; changes of keys; more groups than there is room for.
/// </summary>
public sealed class GroupQuarantineTests
{
    private readonly GroupQuarantine _quarantine = new();

    [Fact]
    public void A_group_gets_one_try_after_a_pause_that_doubles_up_to_a_minute()
    {
        TimeSpan now = TimeSpan.Zero;
        foreach (int seconds in new[] { 1, 2, 4, 8, 16, 32, 60, 60 })
        {
            _quarantine.Add(Group("a"), "AO-TXN-3006", "refused", now);
            TimeSpan until = now + TimeSpan.FromSeconds(seconds);
            Assert.Equal(
                new GroupOutcome.Rejected("AO-TXN-3015", "AO-TXN-3006: refused"),
                _quarantine.RefusalOf("a", until - TimeSpan.FromTicks(1)));
            Assert.Null(_quarantine.RefusalOf("a", until));
            Assert.Equal(TimeSpan.FromSeconds(seconds), Assert.Single(_quarantine.List(now)).TriedAgainIn);
            now = until;
        }

        Assert.Equal(TimeSpan.Zero, Assert.Single(_quarantine.List(now)).TriedAgainIn);
        Assert.Null(_quarantine.RefusalOf("b", TimeSpan.Zero));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void While_it_is_aside_it_stays_known_whether_a_right_was_missing(bool isForbidden)
    {
        _quarantine.Add(Group("a"), "AO-TXN-3006", "refused", TimeSpan.Zero, isForbidden);

        Assert.Equal(isForbidden, _quarantine.RefusalOf("a", TimeSpan.Zero)?.IsForbidden);
    }

    [Fact]
    public void It_leaves_when_a_key_that_it_named_changes()
    {
        _quarantine.Add(Group("a"), "", "", TimeSpan.Zero);
        _quarantine.Add(Group("b"), "", "", TimeSpan.Zero);

        _quarantine.OnChange(App.Numbers.At("a").Key);

        Assert.Null(_quarantine.RefusalOf("a", TimeSpan.Zero));
        Assert.NotNull(_quarantine.RefusalOf("b", TimeSpan.Zero));
        _quarantine.OnChange(App.Numbers.At("b").Key);
        Assert.Equal(0, _quarantine.Count);
    }

    [Fact]
    public void It_leaves_when_a_key_that_it_named_changes_also_if_others_named_it()
    {
        foreach (string name in new[] { "a", "b", "a" })
        {
            _quarantine.Add(PatchGroup.Named(name).Mutate(App.Numbers, "x", _ => Patch.Delete), "", "", TimeSpan.Zero);
        }

        _quarantine.Release("a");
        _quarantine.OnChange(App.Numbers.At("x").Key);

        Assert.Equal(0, _quarantine.Count);
    }

    [Fact]
    public void It_can_be_released_by_name_and_all_at_once()
    {
        foreach (string name in new[] { "a", "b", "c" })
        {
            _quarantine.Add(Group(name), "", "", TimeSpan.Zero);
        }

        _quarantine.Release("a");

        Assert.Null(_quarantine.RefusalOf("a", TimeSpan.Zero));
        Assert.Equal(2, _quarantine.ReleaseAll());
        Assert.Equal(0, _quarantine.Count);
    }

    [Fact]
    public void L12_Beyond_the_limit_the_oldest_leaves()
    {
        for (int i = 0; i <= Limits.Quarantined; i++)
        {
            _quarantine.Add(Group($"{i}"), "", "", TimeSpan.FromTicks(i));
        }

        Assert.Equal(Limits.Quarantined, _quarantine.Count);
        Assert.Null(_quarantine.RefusalOf("0", TimeSpan.Zero));
        Assert.NotNull(_quarantine.RefusalOf("1", TimeSpan.Zero));
    }

    private static PatchGroup Group(string name) =>
        PatchGroup.Named(name).Mutate(App.Numbers, name, _ => Patch.Delete);
}
