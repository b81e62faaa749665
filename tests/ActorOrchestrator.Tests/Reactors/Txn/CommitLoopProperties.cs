using System.Globalization;
using ActorOrchestrator.Tests.Hand;
using FsCheck;
using FsCheck.Fluent;

namespace ActorOrchestrator.Tests.Reactors.Txn;

/// <summary>
/// Goal: whatever is lost, late or refused, each group changes the store once if it is committed, else never, and ends
/// in one outcome (L6, L7, L10).
/// Method: groups that each add one to two numbers, under random faults; at the end both numbers are compared with what
/// was told.
/// </summary>
public sealed class CommitLoopProperties
{
    private static readonly Gen<int> Steps = Gen.Frequency(
        (4, Gen.Constant(0)), (3, Gen.Constant(1)), (4, Gen.Constant(2)), (1, Gen.Constant(3)), (1, Gen.Constant(4)),
        (1, Gen.Constant(5)), (1, Gen.Constant(6)), (1, Gen.Constant(7)), (1, Gen.Constant(8)));

    [Fact]
    public void L6_L7_L10_Each_group_happens_once_or_not_at_all() =>
        Prop.ForAll(Steps.ArrayOf().ToArbitrary(), IsExact).QuickCheckThrowOnFailure();

    private static bool IsExact(int[] steps)
    {
        var stand = new CommitStand(options => options.Advanced.MaxOps = 10);
        var lost = new List<TxnRequest>();
        int groups = 0;
        int foreign = 0;
        foreach (int step in steps)
        {
            switch (step)
            {
                case 0:
                    stand.Commit([.. Enumerable.Range(0, 3).Select(_ => Add($"g{groups++}"))]);
                    break;
                case 1:
                    stand.Watch();
                    break;
                case 2 when stand.Waiting is not null:
                    stand.Apply();
                    break;
                case 3 when stand.Waiting is not null:
                    stand.Lose(isApplied: true);
                    break;
                case 4 when stand.Waiting is not null:
                    lost.Add(stand.Lose(isApplied: false));
                    break;
                case 5 when stand.Waiting is not null:
                    stand.Fail(EtcdErrorTexts.NoLeader);
                    break;
                case 6:
                    lost.ForEach(request => stand.ApplyLate(request));
                    break;
                case 7:
                    foreign++;
                    stand.Put("/app/n/a", $"{Number(stand, "a") + 1}");
                    break;
                default:
                    stand.Wait(TimeSpan.FromMilliseconds(200));
                    break;
            }
        }

        Finish(stand, groups);
        lost.ForEach(request => stand.ApplyLate(request));
        int committed = stand.Settled.Count(one => one.Outcome is GroupOutcome.Committed);
        return committed == groups && stand.Settled.Count == groups
            && Number(stand, "a") == committed + foreign && Number(stand, "b") == committed;
    }

    // Between two tries it may pause for longer than any of the steps.
    private static void Finish(CommitStand stand, int groups)
    {
        for (int i = 0; i < 1_000 && (stand.Waiting is not null || stand.Settled.Count < groups); i++)
        {
            if (stand.Waiting is not null)
            {
                stand.Apply();
            }

            stand.Watch();
            stand.Wait(TimeSpan.FromSeconds(1));
        }
    }

    private static PatchGroup Add(string name) => PatchGroup.Named(name)
        .Mutate(App.Numbers, "a", old => Patch.Set(old.OrElse(0) + 1))
        .Mutate(App.Numbers, "b", old => Patch.Set(old.OrElse(0) + 1));

    private static long Number(CommitStand stand, string id) =>
        long.TryParse(stand.ValueOf($"/app/n/{id}"), CultureInfo.InvariantCulture, out long number) ? number : 0;
}
