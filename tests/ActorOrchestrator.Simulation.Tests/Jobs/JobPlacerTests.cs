using ActorOrchestrator.Jobs;
using ActorOrchestrator.Testing;

namespace ActorOrchestrator.Simulation.Tests.Jobs;

/// <summary>
/// Goal: the placer's work follows the changes, and what it keeps between ticks stays true.
/// Method: its ticks are run by hand. Allocations are counted, and its results are shown to a new placer.
/// </summary>
public sealed class JobPlacerTests
{
    private static readonly JobKeys Keys = new("/test/");

    private readonly ReactorTester _tester = new(NewPlacer(), Keys.Plan);

    [Theory]
    [InlineData(int.MaxValue)]
    [InlineData(10)]
    public void One_more_job_costs_the_same_beside_many_that_run_or_wait(int capacity)
    {
        Offer(_tester, "a", capacity);

        long few = CostBeside(30);
        long many = CostBeside(3_000);

        Assert.InRange(many, 1, 2 * few);

        long CostBeside(int jobs)
        {
            for (int i = 0; i < jobs; i++)
            {
                _tester.Put(Keys.Specs, $"work/{i}", new JobSpec());
            }

            Settle(_tester);

            // A single job may happen to grow a hash table.
            return Enumerable.Range(jobs, 3).Min(i =>
            {
                _tester.Put(Keys.Specs, $"work/{i}", new JobSpec());
                long before = GC.GetAllocatedBytesForCurrentThread();
                Assert.Single(_tester.Tick().Groups);
                return GC.GetAllocatedBytesForCurrentThread() - before;
            });
        }
    }

    [Fact]
    public void A_search_for_a_move_looks_at_one_of_many_equal_jobs()
    {
        var groups = new JobGroups();
        for (int i = 0; i < 100; i++)
        {
            groups.Add(new Placeable($"{i}") { Needs = [$"zone-{i % 2}"], FailedOn = [7] });
        }

        Assert.Equal(2, groups.OneOfEach.Count());
    }

    [Fact]
    public void A_job_that_its_draining_member_has_released_is_placed_before_those_that_still_run()
    {
        DateTimeOffset now = DateTimeOffset.UnixEpoch;
        var placer = new KindPlacer(Keys, "work", new Placement(), new PartitionMoves());
        placer.Change("work/running").Claim = new Claim("draining", now, "");
        foreach (string path in (string[])["work/running", "work/released"])
        {
            placer.Change(path).Want(new JobSpec(), revision: 1);
            placer.Change(path).Places.Add(("draining", new Assignment(1, "", 0, now)));
        }

        List<PatchGroup> writes = placer.Plan([new("a", 2, [], 1)], mayBalance: false, now).Writes;

        Assert.EndsWith("released", writes[0].Name, StringComparison.Ordinal);
    }

    [Fact]
    public void A_write_that_was_refused_is_planned_again()
    {
        var placer = new KindPlacer(Keys, "work", new Placement(), new PartitionMoves());
        placer.Change("work/1").Want(new JobSpec(), revision: 1);

        Assert.Single(placer.Plan([new("a", 1, [], 1)], mayBalance: false, DateTimeOffset.UnixEpoch).Writes);
        Assert.Single(placer.Plan([new("a", 1, [], 1)], mayBalance: false, DateTimeOffset.UnixEpoch).Writes);
    }

    [Fact]
    public void A_job_that_has_failed_everywhere_is_moved_again_after_half_an_hour()
    {
        DateTimeOffset start = DateTimeOffset.UnixEpoch;
        Candidate[] members = [new("a", 1, [], Joined: 1), new("b", 1, [], Joined: 2)];
        var placer = new KindPlacer(Keys, "work", new Placement(), new PartitionMoves());
        PlacedJob job = placer.Change("work/1");
        job.Want(new JobSpec(), revision: 1);
        job.Places.Add(("b", new Assignment(1, "", 0, start) { FailedOn = [1] }));
        job.Claim = new Claim("b", start, "") { IsFailing = true };

        Assert.Empty(placer.Plan(members, mayBalance: false, start.AddMinutes(29)).Writes);
        Assert.Single(placer.Plan(members, mayBalance: false, start.AddMinutes(30)).Writes);
    }

    [Fact]
    public void After_any_changes_a_new_leader_finds_nothing_to_correct() => Seeds.ForEach(20, seed =>
    {
        var random = new Random(seed);
        var tester = new ReactorTester(NewPlacer(), Keys.Plan);
        for (int step = 0; step < 60; step++)
        {
            ChangeAtRandom(tester, random);
            ChangeAtRandom(tester, random);
            tester.Clock.Advance(TimeSpan.FromSeconds(1));
            Settle(tester);

            using JobPlacer next = NewPlacer();
            var context = new TickContext(1, TickReasons.First, tester.Clock.GetUtcNow());
            Assert.Empty(Assert.IsType<TickResult.Continue>(next.Tick(tester.Snapshot, context)).Groups);
        }
    });

    private static void ChangeAtRandom(ReactorTester tester, Random random)
    {
        string member = $"m{random.Next(3)}";
        string job = $"work/{random.Next(20)}";
        string[] labels = random.Next(3) == 0 ? ["gpu"] : [];
        switch (random.Next(10))
        {
            case 0:
                tester.Delete(Keys.Offers.At(member).Key);
                break;
            case 1 or 2:
                Offer(tester, member, random.Next(15), labels);
                break;
            case 3:
                tester.Delete(Keys.Specs.At(job).Key);
                break;
            default:
                string? pin = random.Next(4) == 0 ? member : null;
                var spec = new JobSpec(Weight: random.Next(1, 4), Needs: labels, Pin: pin);
                tester.Put(Keys.Specs, job, spec with { Generation = random.Next() });
                break;
        }
    }

    // No job of these tests expires, so nothing is cleaned up.
    private static JobPlacer NewPlacer() => new(Keys, static (_, _) => { }, cleanup: null!);

    private static void Offer(ReactorTester tester, string member, int capacity, params string[] labels) =>
        tester.Put(Keys.Offers, member, new Offer(new(StringComparer.Ordinal) { ["work"] = new(capacity, labels) }));

    private static void Settle(ReactorTester tester)
    {
        for (int ticks = 0; !tester.Tick().Groups.IsEmpty; ticks++)
        {
            Assert.True(ticks < 20, "Jobs move back and forth.");
        }
    }
}
