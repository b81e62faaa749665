using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: a transaction is filled up to its limits, which are inclusive and those of the real request (C2).
/// Method: the largest group that fits and the next one; random groups, whose size is compared with the encoded one.
/// </summary>
public sealed class TxnDraftTests
{
    private static readonly Guarding Guarding = new(Isolation.WriteSet, AbsenceGuard.Epoch, App.Prefix);

    [Theory]
    [InlineData(126, null)]
    [InlineData(127, "AO-TXN-3004")]
    public void C2_A_fenced_group_may_touch_two_keys_less_than_a_transaction_has_operations(int keys, string? code)
    {
        Snapshot at = App.At(200, Enumerable.Range(0, keys).Select(i => App.Number($"{i}", 1, i + 3)));
        TxnDraft draft = Draft(at);

        Assert.Equal(code, draft.TryAdd(Set(at, Enumerable.Range(0, keys).Select(i => $"{i}")), Guarding));

        if (code is null)
        {
            TxnRequest full = draft.Build().Request;
            Assert.Equal((128, 127, 128), (full.Compare.Count, full.Success.Count, full.Failure.Count));
        }
    }

    [Fact]
    public void C2_The_size_is_that_of_the_encoded_request_to_the_byte()
    {
        Gen<int[]> sizes = Gen.Frequency((3, Gen.Choose(0, 200)), (1, Gen.Choose(0, 20_000))).ArrayOf()
            .Where(array => array.Length is > 0 and < 20);
        Prop.ForAll(sizes.ToArbitrary(), values =>
        {
            Snapshot at = App.At(200, values.Index().Where(one => one.Item % 2 == 0)
                .Select(one => App.Text($"{one.Index % 7}", "old", one.Index + 3)));
            PatchScope[] groups = [.. values.Index().Select(one => Change(at, $"{one.Index % 7}", one.Item))];
            TxnDraft all = Draft(at);
            int bytes = groups.Max(group =>
            {
                Assert.Null(all.TryAdd(group, Guarding));
                return all.Build().Request.CalculateSize();
            });

            TxnDraft exact = Draft(at, maxBytes: bytes);
            TxnDraft less = Draft(at, maxBytes: bytes - 1);
            return groups.All(group => exact.TryAdd(group, Guarding) is null)
                && groups.Any(group => less.TryAdd(group, Guarding) is "AO-TXN-3005");
        }).QuickCheckThrowOnFailure();
    }

    [Fact]
    public void C2_A_group_that_does_not_fit_leaves_no_trace()
    {
        Snapshot at = App.At(200, App.Number("a", 1, 3));
        TxnDraft draft = Draft(at, maxOps: 8);
        Assert.Null(draft.TryAdd(Set(at, ["a"]), Guarding));
        TxnPlan before = draft.Build();

        Assert.Equal("AO-TXN-3004", draft.TryAdd(Set(at, ["b", "c", "d", "e", "f", "g"]), Guarding));

        Assert.Equal(before.Request, draft.Build().Request);
        Assert.Single(draft.Build().Groups);
        Assert.Null(draft.TryAdd(Set(at, ["b"]), Guarding));
    }

    [Fact]
    public void P1_A_key_has_one_operation_whatever_the_groups_do_to_it()
    {
        // etcd refuses two puts of one key, and a put beside a delete that covers it.
        Snapshot at = App.At(200, App.Text("2", "old", 3));
        TxnDraft draft = Draft(at);
        foreach ((string id, int size) in new[] { ("1", 5), ("1", 0), ("2", 0), ("2", 5), ("3", 5), ("3", 6) })
        {
            draft.TryAdd(Change(at, id, size), Guarding);
        }

        string text = TxnText.Of(draft.Build().Request);

        Assert.Contains("put t/2 xxxxx, ", text);
        Assert.Contains("put t/3 xxxxxx", text);
        Assert.DoesNotContain("t/1 x", text);
        Assert.DoesNotContain("delete", text);
    }

    [Fact]
    public void C4_The_ledger_knows_what_was_committed_since_the_base()
    {
        Snapshot at = App.At(
            10, App.Number("a", 1, 3), App.Number("b", 1, 4), App.State("/app/__ao__/epoch/n/", "", 5));
        var ledger = new Ledger(at, App.Reserved);
        TxnDraft draft = new(Form(128, 10_000), ledger, "inc.1.1", 0);
        draft.TryAdd(Set(at, ["a", "new"]), Guarding);
        draft.TryAdd(Delete(at, "b"), Guarding);
        EtcdKey epoch = App.Reserved.Epoch(App.Numbers.At("b").Key);
        Assert.Equal(5, ledger.Epoch(epoch));

        ledger.Apply(draft.Build(), 12);

        KeyState a = ledger.Find(App.Numbers.At("a").Key)!;
        KeyState created = ledger.Find(App.Numbers.At("new").Key)!;
        Assert.Equal((12, 3, 2), (a.ModRevision, a.CreateRevision, a.Version));
        Assert.Equal((12, 12, 1), (created.ModRevision, created.CreateRevision, created.Version));
        Assert.Null(ledger.Find(App.Numbers.At("b").Key));
        Assert.Equal((12, 10), (ledger.Epoch(epoch), ledger.BaseRevision));
    }

    private static TxnForm Form(int maxOps, int maxBytes) =>
        new(TreeStand.Fence, EtcdKey.Of("/app/__ao__/commit/m/r"), 31, App.Reserved, maxOps, maxBytes);

    private static TxnDraft Draft(Snapshot at, int maxOps = 128, int maxBytes = 1_310_720) =>
        new(Form(maxOps, maxBytes), new Ledger(at, App.Reserved), "inc.1.1", 0);

    private static PatchScope Set(Snapshot at, IEnumerable<string> ids) => Scope(at, ids.Aggregate(
        PatchGroup.Named("g"), (group, id) => group.Mutate(App.Numbers, id, _ => Patch.Set(5L))));

    private static PatchScope Delete(Snapshot at, string id) =>
        Scope(at, PatchGroup.Named("g").Mutate(App.Numbers, id, _ => Patch.Delete));

    // Nothing deletes, else as many letters are written.
    private static PatchScope Change(Snapshot at, string id, int size)
    {
        string value = new('x', Math.Max(size, 1));
        PatchScope scope = Scope(at, PatchGroup.Named("g").Mutate(App.Texts, id, _ => Patch.Set(value)));
        if (size == 0)
        {
            scope.Writes[App.Texts.At(id).Key] = null;
        }

        return scope;
    }

    private static PatchScope Scope(Snapshot at, PatchGroup group) => ((Evaluation.Ready)new GroupEvaluator(31, false)
        .Evaluate(new Overlay(at), group, Guarding, attempt: 1)).Scope;
}
