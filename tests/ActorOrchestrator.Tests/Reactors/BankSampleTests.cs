using System.Text.Json.Serialization;
using ActorOrchestrator.Keys.Patches;
using ActorOrchestrator.Reactors.Txn;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors;

public sealed record Transfer(string From, string To, long Amount);

[JsonSerializable(typeof(Transfer))]
public sealed partial class BankJson : JsonSerializerContext;

public static class Bank
{
    private static readonly KeySchema Schema = KeySchema.Under(KeyPrefix.Of("/bank/"));

    public static readonly KeyFamily<string, long> Balances =
        Schema.Table<string, long>("account/{id}", Codec.Int64);

    public static readonly KeyFamily<string, Transfer> Orders =
        Schema.Table<string, Transfer>("order/{id}", Codec.Json(BankJson.Default.Transfer));
}

public sealed class Teller : IReactor
{
    public TickResult Tick(Snapshot snapshot, TickContext context) =>
        TickResult.Commit([.. snapshot.All(Bank.Orders).Select(order => Move(order.Key, order.Value))]);

    private static PatchGroup Move(string id, Transfer t) => PatchGroup.Named($"order/{id}")
        .Mutate(Bank.Orders, id, order =>
            order is Lookup<Transfer>.Found ? Patch.Delete : Patch.Abort("APP-0001", "taken"))
        .Mutate(Bank.Balances, t.From, old =>
            old.OrElse(0) < t.Amount ? Patch.Abort("APP-0002", "funds") : Patch.Set(old.OrElse(0) - t.Amount))
        .Mutate(Bank.Balances, t.To, old => Patch.Set(old.OrElse(0) + t.Amount));
}

/// <summary>
/// Goal: what the specification shows as all that a user has to write is all (section 13).
/// Method: its sample, word for word, on a snapshot with two orders of which one is covered.
/// </summary>
public sealed class BankSampleTests
{
    [Fact]
    public void The_sample_of_the_specification_moves_money()
    {
        Snapshot snapshot = App.At(
            7, App.State("/bank/account/a", "10", 3),
            App.State("/bank/order/1", """{"From":"a","To":"b","Amount":7}""", 4),
            App.State("/bank/order/2", """{"From":"a","To":"b","Amount":7}""", 5));

        var result = Assert.IsType<TickResult.Continue>(
            new Teller().Tick(snapshot, new TickContext(1, TickReasons.First, default)));

        Assert.Equal(["order/1", "order/2"], result.Groups.Select(group => group.Name));
        var overlay = new Overlay(snapshot);
        var evaluator = new GroupEvaluator(0, writeIdentical: false);
        Guarding guarding = new(Isolation.WriteSet, AbsenceGuard.Epoch, KeyPrefix.Of("/bank"));
        var first = Assert.IsType<Evaluation.Ready>(evaluator.Evaluate(overlay, result.Groups[0], guarding, 1));
        overlay.Accept(first.Scope);
        var second = Assert.IsType<Evaluation.Over>(evaluator.Evaluate(overlay, result.Groups[1], guarding, 1));

        Assert.Equal(new GroupOutcome.Aborted("APP-0002", "funds"), second.Outcome);
        Assert.Equal("3", Written(first, Bank.Balances.At("a").Key));
        Assert.Equal("7", Written(first, Bank.Balances.At("b").Key));
        Assert.Null(first.Scope.Writes[Bank.Orders.At("1").Key]);
    }

    private static string Written(Evaluation.Ready ready, EtcdKey key) =>
        ready.Scope.Writes[key]!.Value.ToStringUtf8();
}
