using ActorOrchestrator.Entities;
using ActorOrchestrator.Jobs;
using ActorOrchestrator.Simulation.Tests.Durable;
using ActorOrchestrator.Testing.Model;
using ActorOrchestrator.Testing.Model.Faults;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Simulation.Tests.Entities;

/// <summary>
/// Goal: only a few partitions are between two owners at any time, and all others serve calls.
/// Method: a simulated etcd answers the second member's reads of inboxes late, so its partitions are slow to open.
/// </summary>
public sealed class PartitionMoveTests
{
    private const int Partitions = 12;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private int _kinds = 1;
    private int _mostPaused;

    [Theory]
    [InlineData(1, PartitionMoves.MaxPerKind)]
    [InlineData(10, PartitionMoves.Max)]
    public async Task A_joining_member_gets_the_next_partitions_when_it_has_opened_the_last(int kinds, int limit)
    {
        _kinds = kinds;
        await using EntityCluster test = await StartAsync(openingTime: Second);

        TestMember second = await test.Cluster.AddMemberAsync();
        await WatchUntilAsync(test, () => OpenAt(second) == kinds * Partitions / 2, PartitionMoves.MaxTime);

        Assert.Equal(limit, _mostPaused);
    }

    [Fact]
    public async Task A_leaving_member_serves_the_partitions_that_wait_for_their_turn()
    {
        await using EntityCluster test = await StartAsync(openingTime: Second, balances: false);
        TestMember second = await test.Cluster.AddMemberAsync();
        await test.WaitAsync(1);

        Task<IDrainReply> drained = test.Cluster.Members[0].Send(new Drain());
        await WatchUntilAsync(test, () => OpenAt(second) == Partitions, PartitionMoves.MaxTime);

        Assert.Equal(PartitionMoves.MaxPerKind, _mostPaused);
        Assert.IsType<Drained>(await drained);
    }

    [Fact]
    public async Task A_leaving_member_keeps_an_even_pace_if_its_successor_opens_nothing()
    {
        await using EntityCluster test = await StartAsync(openingTime: TimeSpan.FromHours(1), balances: false);
        await test.Cluster.AddMemberAsync();
        await test.WaitAsync(1);

        // StopTimeout leaves 12 seconds, which is one for each partition.
        Task<IDrainReply> drained = test.Cluster.Members[0].Send(new Drain { Timeout = Second * 22 });
        await test.WaitAsync(7.5);
        Assert.Equal(Partitions - 7, OpenAt(test.Cluster.Members[0]));

        await test.Cluster.RunUntilAsync(() => drained.IsCompleted, Second * 6);
        Assert.IsType<Drained>(await drained);
    }

    [Fact]
    public async Task Partitions_that_do_not_open_delay_the_balance_but_do_not_stop_it()
    {
        await using EntityCluster test = await StartAsync(openingTime: TimeSpan.FromHours(1));
        await test.Cluster.AddMemberAsync();

        await test.Cluster.AdvanceAsync(PartitionMoves.MaxTime * 1.5);

        Assert.Equal(Partitions - (2 * PartitionMoves.MaxPerKind), OpenAt(test.Cluster.Members[0]));
    }

    private static string KindName(int number) => number == 0 ? EntityCluster.Kind : $"other{number}";

    private int OpenAt(TestMember member) => Enumerable.Range(0, _kinds * Partitions).Count(number =>
        member.Process.Setting.Entities.Partitions.Find(
            KindName(number / Partitions), EntityHash.StartOf(number % Partitions, Partitions)) is not null);

    private Task WatchUntilAsync(EntityCluster test, Func<bool> isDone, TimeSpan limit) => test.Cluster.RunUntilAsync(
        () =>
        {
            _mostPaused = Math.Max(_mostPaused, (_kinds * Partitions) - test.Cluster.Members.Sum(OpenAt));
            return isDone();
        },
        limit);

    private async Task<EntityCluster> StartAsync(TimeSpan openingTime, bool balances = true)
    {
        FaultPlan slow = FaultPlan.None.With(
            new FaultTrigger.Chance(1),
            new Fault.Delay(openingTime),
            new FaultMatch("Range", Mailroom.Root + "entity/inbox/", Client: "node-2"));
        EntityCluster test = await EntityCluster.StartAsync(Configure, etcd: new() { Faults = slow }, options: Add);
        Assert.Equal(_kinds * Partitions, OpenAt(test.Cluster.Members[0]));
        return test;

        void Add(OrchestratorOptions options)
        {
            foreach (string kind in Enumerable.Range(1, _kinds - 1).Select(KindName))
            {
                EntityKind.AddTo<int>(options, kind, Configure, _ => throw new InvalidOperationException("Unused."));
            }
        }

        void Configure<TState>(EntityOptions<TState> entities)
        {
            entities.Partitions = Partitions;
            entities.Jobs.Balance = balances;
        }
    }
}
