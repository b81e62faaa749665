using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Keys.Patches;

/// <summary>
/// Goal: a patch reads what those before it have written, and the isolation level says what of it is guarded (8.3, C1).
/// Method: the same reads at each level; groups that are accepted, and one that is not.
/// </summary>
public sealed class PatchScopeTests
{
    private static readonly Snapshot Base =
        App.At(10, App.Number("a", 1, 3), App.Number("b", 2, 4), App.Text("t", "", 5));

    private readonly Overlay _overlay = new(Base);

    // What is written is guarded at every level, what is only read from the second on.
    [Theory]
    [InlineData(Isolation.WriteSet, "t/{id} t")]
    [InlineData(Isolation.ReadWriteSet, "n/{id} a|n/{id} b|t/{id} t")]
    public void The_level_says_which_reads_are_guarded(Isolation isolation, string guarded)
    {
        PatchScope scope = Ready(PatchGroup.Named("g").With(isolation)
            .Mutate(App.Numbers, "a", _ => Patch.Unchanged)
            .Mutate(App.Texts, "t", (_, reads) => Patch.Set($"{reads.Get(App.Numbers, "b").OrElse(0)}")));

        Assert.Equal(guarded, string.Join('|', scope.Guarded
            .Select(one => $"{one.Value} {one.Key.ToString()[7..]}").Order(StringComparer.Ordinal)));
    }

    [Fact]
    public void C1_A_group_sees_what_accepted_groups_wrote_and_nothing_of_others()
    {
        Ready(Set("a", 10)); // Not accepted: it leaves no trace.
        _overlay.Accept(Ready(Set("b", 20)));

        PatchScope scope = Ready(PatchGroup.Named("sum").Mutate(App.Numbers, "sum", (_, reads) =>
            Patch.Set(reads.Get(App.Numbers, "a").OrElse(0) + reads.Get(App.Numbers.At("b")).OrElse(0))));

        Assert.Equal("21", scope.Writes.Values.Single()!.Value.ToStringUtf8());
        Assert.Equal(2, Base.Get(App.Numbers, "b").OrElse(0));
    }

    [Theory]
    [InlineData(Isolation.WriteSet)]
    [InlineData(Isolation.ReadWriteSet)]
    public void Only_a_guarded_prefix_may_be_enumerated(Isolation isolation)
    {
        var over = Assert.IsType<Evaluation.Over>(Evaluate(Count(isolation, null)));

        Assert.Equal("AO-TXN-3012", Assert.IsType<GroupOutcome.Aborted>(over.Outcome).Code);
        Assert.True(over.IsFault);
    }

    [Fact]
    public void What_lies_outside_the_guarded_prefix_may_not_be_enumerated_either()
    {
        Assert.IsType<Evaluation.Ready>(Evaluate(Count(Isolation.SerializablePrefix, App.Prefix.Below("n"))));
        Assert.IsType<Evaluation.Over>(Evaluate(Count(Isolation.SerializablePrefix, App.Prefix.Below("t"))));
    }

    [Fact]
    public void An_enumeration_has_what_the_group_itself_has_written()
    {
        string seen = "";
        Ready(PatchGroup.Named("g").With(Isolation.SerializablePrefix)
            .Mutate(App.Numbers, "a", _ => Patch.Delete)
            .Mutate(App.Numbers, "c", _ => Patch.Set(3L))
            .Mutate(App.Texts, "t", (_, scope) =>
            {
                seen = string.Join(' ', scope.All(App.Numbers).Select(one => $"{one.Key}={one.Value}"));
                return Patch.Set(seen);
            }));

        Assert.Equal("b=2 c=3", seen);
    }

    [Fact]
    public void A_group_is_guarded_as_it_says_else_as_its_reactor_says()
    {
        var plain = PatchGroup.Named("g");
        var part = App.Prefix.Below("n");

        Assert.Equal(
            new Guarding(Isolation.WriteSet, AbsenceGuard.Epoch, App.Prefix),
            Guarding.Of(plain, Isolation.WriteSet, null, App.Prefix));
        Assert.Equal(AbsenceGuard.Hold, Guarding.Of(plain, Isolation.ReadWriteSet, null, App.Prefix).Absence);
        Assert.Equal(
            AbsenceGuard.Epoch, Guarding.Of(plain, Isolation.ReadWriteSet, AbsenceGuard.Epoch, App.Prefix).Absence);
        Assert.Equal(
            new Guarding(Isolation.SerializablePrefix, AbsenceGuard.Hold, part),
            Guarding.Of(
                plain.With(Isolation.SerializablePrefix, AbsenceGuard.Hold, part), Isolation.WriteSet,
                AbsenceGuard.Epoch, App.Prefix));
    }

    private static PatchGroup Set(string id, long value) =>
        PatchGroup.Named(id).Mutate(App.Numbers, id, _ => Patch.Set(value));

    private static PatchGroup Count(Isolation isolation, KeyPrefix? guarded) =>
        PatchGroup.Named("g").With(isolation, guardPrefix: guarded)
            .Mutate(App.Texts, "t", (_, scope) => Patch.Set($"{scope.All(App.Numbers).Count()}"));

    private PatchScope Ready(PatchGroup group) => Assert.IsType<Evaluation.Ready>(Evaluate(group)).Scope;

    private Evaluation Evaluate(PatchGroup group) => new GroupEvaluator(31, writeIdentical: false).Evaluate(
        _overlay, group, Guarding.Of(group, Isolation.WriteSet, null, App.Prefix), attempt: 1);
}
