using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: what a group wants to write is the net effect of its patches (section 7, P1 to P3, L5).
/// Method: groups of a few patches on a snapshot with one number, one text and one key of a lease.
/// </summary>
public sealed class GroupEvaluatorTests
{
    private static readonly Snapshot Base = App.At(
        10, App.Number("one", 1, 3), App.Text("t", "a", 4, lease: 7), App.State(App.Numbers.At("bad").Key, "x", 5),
        App.State(App.Live.At("up").Key, "", 6, lease: 9));

    private static readonly EtcdKey One = App.Numbers.At("one").Key;
    private static readonly EtcdKey Text = App.Texts.At("t").Key;

    [Fact]
    public void P1_Patches_of_one_key_compose_to_one_write()
    {
        // S6: set, append, delete, append of "fin".
        PatchGroup group = PatchGroup.Named("g")
            .Mutate(App.Texts, "t", _ => Patch.Set("b"))
            .Mutate(App.Texts, "t", old => Patch.Set(old.OrElse("") + "c"))
            .Mutate(App.Texts, "t", old => old.OrElse("") is "bc" ? Patch.Delete : Patch.Abort("X", old.OrElse("")))
            .Mutate(App.Texts, "t", old => Patch.Set(old.OrElse("") + "fin"));

        Assert.Equal([(Text, "fin", 0)], Writes(group));
    }

    [Fact]
    public void P1_Put_then_delete_of_an_absent_key_is_nothing() => Assert.IsType<Evaluation.Unchanged>(Run(
        PatchGroup.Named("g")
            .Mutate(App.Numbers, "new", _ => Patch.Set(1L))
            .Mutate(App.Numbers, "new", _ => Patch.Delete)));

    [Fact]
    public void P2_What_ends_as_it_began_is_not_written()
    {
        PatchGroup same = PatchGroup.Named("g").Mutate(App.Numbers, "one", old => Patch.Set(old.OrElse(0)));
        PatchGroup gone = PatchGroup.Named("g").Mutate(App.Numbers, "none", _ => Patch.Delete);

        Assert.IsType<Evaluation.Unchanged>(Run(same));
        Assert.IsType<Evaluation.Unchanged>(Run(gone));
        Assert.IsType<Evaluation.Ready>(Run(same, writeIdentical: true));
        Assert.IsType<Evaluation.Unchanged>(Run(gone, writeIdentical: true));
        Assert.IsType<Evaluation.Unchanged>(Run(
            PatchGroup.Named("g")
                .Mutate(App.Numbers, "one", _ => Patch.Delete)
                .Mutate(App.Numbers, "one", _ => Patch.Set(1L))));
    }

    [Fact]
    public void P2_Another_lease_is_a_change()
    {
        Assert.Equal([(Text, "a", 0)], Writes(Set(LeaseBinding.None)));
        Assert.Equal([(Text, "a", 31)], Writes(Set(LeaseBinding.Session)));
        Assert.IsType<Evaluation.Unchanged>(Run(Set(LeaseBinding.Keep)));

        static PatchGroup Set(LeaseBinding lease) =>
            PatchGroup.Named("g").Mutate(App.Texts, "t", _ => Patch.Set("a", lease));
    }

    [Fact]
    public void Ignore_leaves_out_its_patch_only()
    {
        // S8.
        var ready = (Evaluation.Ready)Run(PatchGroup.Named("g")
            .Mutate(App.Numbers, "one", _ => Patch.Ignore)
            .Mutate(App.Texts, "t", _ => Patch.Set("b")));

        Assert.Equal([Text], ready.Scope.Writes.Keys);
        Assert.Equal([Text], ready.Scope.Guarded.Keys);
    }

    [Fact]
    public void P3_Require_guards_without_a_write_and_can_wait_and_end_the_group()
    {
        PatchGroup write = PatchGroup.Named("g").Mutate(App.Texts, "t", _ => Patch.Set("b"));
        var ready = (Evaluation.Ready)Run(write.Require(App.Numbers, "one", _ => Requirement.Met));

        Assert.Equal([Text, One], ready.Scope.Guarded.Keys);
        Assert.Equal([Text], ready.Scope.Writes.Keys);
        Assert.Equal("soon", ((Evaluation.Later)Run(
            write.Require(App.Numbers, "one", _ => Requirement.Retry("soon")))).Reason);
        Assert.Equal(new GroupOutcome.Aborted("X", "y"), Over(
            write.Require(App.Numbers, "one", _ => Requirement.Abort("X", "y")), isFault: false));
    }

    [Fact]
    public void A_patch_can_wait_and_can_end_the_group()
    {
        Assert.Equal("soon", ((Evaluation.Later)Run(
            PatchGroup.Named("g").Mutate(App.Numbers, "one", _ => Patch.RetryLater("soon")))).Reason);
        Assert.Equal(new GroupOutcome.Aborted("X", "y"), Over(
            PatchGroup.Named("g").Mutate(App.Numbers, "one", _ => Patch.Abort("X", "y")), isFault: false));
    }

    [Fact]
    public void L11_A_patch_that_throws_ends_its_group_only()
    {
        Assert.Equal(new GroupOutcome.Aborted("AO-TXN-3021", "DivideByZeroException: no"), Over(
            PatchGroup.Named("g").Mutate<string, long>(App.Numbers, "one", _ => throw new DivideByZeroException("no")),
            isFault: true));
        Assert.Equal("AO-TXN-3021", Over(
            PatchGroup.Named("g").Mutate<string, long>(App.Numbers, "one", _ => null!), isFault: true).Code);
    }

    [Fact]
    public void D6_Who_needs_a_value_that_cannot_be_read_ends_and_who_can_do_without_repairs_it()
    {
        Assert.Equal("AO-TXN-3019", Over(
            PatchGroup.Named("g").Mutate(App.Numbers, "bad", old => Patch.Set(old.OrElse(0) + 1)), isFault: true).Code);
        Assert.Equal([(App.Numbers.At("bad").Key, "0", 0)], Writes(PatchGroup.Named("g").Mutate(
            App.Numbers, "bad", old => old is Lookup<long>.Malformed ? Patch.Set(0L) : Patch.Ignore)));
    }

    [Fact]
    public void Values_that_look_like_a_hold_are_refused() => Assert.Equal(
        "AO-TXN-3013", Rejected(Run(PatchGroup.Named("g").Mutate(App.Texts, "t", _ => Patch.Set("\0AO-HOLD\0")))));

    [Fact]
    public void The_absence_of_a_key_that_leases_delete_cannot_be_guarded_by_epochs()
    {
        PatchGroup create = PatchGroup.Named("g").Mutate(App.Live, "new", _ => Patch.Set("x"));
        PatchGroup renew = PatchGroup.Named("g")
            .Mutate(App.Live, "up", _ => Patch.Delete).Mutate(App.Live, "up", _ => Patch.Set("x"));
        PatchGroup read = PatchGroup.Named("g").With(Isolation.ReadWriteSet, AbsenceGuard.Epoch)
            .Mutate(App.Texts, "t", (_, scope) => Patch.Set(scope.Get(App.Live, "new").OrElse("none")));

        Assert.Equal("AO-TXN-3011", Rejected(Run(create)));
        Assert.Equal("AO-TXN-3011", Rejected(Run(read)));
        Assert.IsType<Evaluation.Ready>(Run(create.With(Isolation.WriteSet, AbsenceGuard.Hold)));
        Assert.IsType<Evaluation.Ready>(Run(renew)); // Its presence is guarded.
        Assert.IsType<Evaluation.Unchanged>(Run(PatchGroup.Named("g").Mutate(App.Live, "new", _ => Patch.Delete)));
    }

    [Fact]
    public void L5_Each_patch_runs_once_and_sees_its_base_and_attempt()
    {
        var seen = new List<(long, int)>();
        Run(PatchGroup.Named("g").Mutate(App.Numbers, "one", (_, scope) =>
        {
            seen.Add((scope.BaseRevision, scope.Attempt));
            return Patch.Set(5L);
        }));

        Assert.Equal([(10, 1)], seen);
    }

    private static Evaluation Run(PatchGroup group, bool writeIdentical = false) =>
        new GroupEvaluator(31, writeIdentical).Evaluate(
            new Overlay(Base), group, Guarding.Of(group, Isolation.WriteSet, null, App.Prefix), attempt: 1);

    private static GroupOutcome.Aborted Over(PatchGroup group, bool isFault)
    {
        var over = Assert.IsType<Evaluation.Over>(Run(group));
        Assert.Equal(isFault, over.IsFault);
        return Assert.IsType<GroupOutcome.Aborted>(over.Outcome);
    }

    private static string Rejected(Evaluation evaluation) =>
        Assert.IsType<GroupOutcome.Rejected>(Assert.IsType<Evaluation.Over>(evaluation).Outcome).Code;

    private static IEnumerable<(EtcdKey, string, long)> Writes(PatchGroup group) =>
        ((Evaluation.Ready)Run(group)).Scope.Writes.Select(
            write => (write.Key, write.Value!.Value.ToStringUtf8(), write.Value.LeaseId));
}
