using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Reactor;

/// <summary>
/// Goal: a group that can never be committed is rejected before it is promised anything, and alone (T5).
/// Method: each fault beside a good group, and each limit from both sides.
/// </summary>
public sealed class TickAuditTests
{
    private readonly TickAudit _audit = new(new TreeStand().Context.Keys);

    [Theory]
    [InlineData("", "/app/a", "AO-REA-2505")]
    [InlineData("good", "/app/a", "AO-REA-2505")]
    [InlineData("bad", "/other/a", "AO-TXN-3014")]
    [InlineData("bad", "/app2/a", "AO-TXN-3014")]
    [InlineData("bad", "/app/__ao__/x", "AO-TXN-3014")]
    [InlineData("bad", "/app/deep/__ao__/x", "AO-TXN-3014")]
    [InlineData("bad", "/app/election/1f", "AO-TXN-3014")]
    [InlineData("bad", "/app/people/m", "AO-TXN-3014")]
    public void T5_A_bad_group_is_rejected_alone(string name, string key, string code)
    {
        TickAudit audit = new(new TreeStand().Context.Keys with
        {
            Election = KeyPrefix.Own("/app/election"),
            Members = KeyPrefix.Own("/app/people"),
        });

        (ImmutableArray<PatchGroup> taken, ImmutableArray<SettledGroup> rejected) =
            audit.Check([Group("good", "/app/a"), Group(name, key), Group("last", "/app/a")]);

        Assert.Equal(["good", "last"], taken.Select(group => group.Name));
        Assert.Equal((name, code), (rejected.Single().Name, CodeOf(rejected)));
    }

    [Fact]
    public void L11_A_group_that_is_null_is_rejected_alone()
    {
        (ImmutableArray<PatchGroup> taken, ImmutableArray<SettledGroup> rejected) =
            _audit.Check([null!, Group("good", "/app/a")]);

        Assert.Single(taken);
        Assert.Equal("AO-REA-2505", CodeOf(rejected));
    }

    [Fact]
    public void T5_The_limits_of_names_and_keys_are_inclusive_and_in_bytes()
    {
        string name = new('ä', Limits.GroupNameBytes / 2);
        string key = "/app/" + new string('k', Limits.KeyBytes - 5);

        Assert.Empty(_audit.Check([Group(name, key)]).Rejected);
        Assert.Equal("AO-REA-2505", CodeOf(_audit.Check([Group(name + "x", key)]).Rejected));
        Assert.Equal("AO-TXN-3014", CodeOf(_audit.Check([Group(name, key + "k")]).Rejected));
    }

    [Fact]
    public void T5_A_group_has_one_patch_at_least_and_a_thousand_at_most()
    {
        Assert.Equal("AO-TXN-3004", CodeOf(_audit.Check([PatchGroup.Named("none")]).Rejected));
        var full = PatchGroup.Named("full");
        for (int i = 0; i < Limits.PatchesPerGroup; i++)
        {
            full = full.Mutate(App.Numbers, "a", _ => Patch.Delete);
        }

        Assert.Single(_audit.Check([full]).Taken);
        Assert.Equal(
            "AO-TXN-3004", CodeOf(_audit.Check([full.Mutate(App.Numbers, "a", _ => Patch.Delete)]).Rejected));
    }

    [Fact]
    public void T5_Of_too_many_groups_the_first_ones_are_taken()
    {
        ImmutableArray<PatchGroup> groups =
            [.. Enumerable.Range(0, Limits.GroupsPerTick).Select(i => Group($"{i}", "/app/a"))];
        Assert.Equal(groups.Length, _audit.Check(groups).Taken.Length);

        (ImmutableArray<PatchGroup> taken, ImmutableArray<SettledGroup> rejected) =
            _audit.Check(groups.Add(Group("more", "/app/a")));

        Assert.Equal(groups.AsEnumerable(), taken);
        Assert.Equal(("more", "AO-REA-2504"), (rejected.Single().Name, CodeOf(rejected)));
    }

    private static PatchGroup Group(string name, string key) =>
        PatchGroup.Named(name).MutateRaw(EtcdKey.Of(key), _ => Patch.Delete);

    private static string CodeOf(ImmutableArray<SettledGroup> rejected) =>
        Assert.Single(rejected.Select(group => ((GroupOutcome.Rejected)group.Outcome).Code).Distinct());
}
