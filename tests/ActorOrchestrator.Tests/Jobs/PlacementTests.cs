using ActorOrchestrator.Jobs;

namespace ActorOrchestrator.Tests.Jobs;

/// <summary>
/// Goal: jobs end up even by weight, within capacity and labels, with the fewest moves, and a reason for each.
/// Method: examples, and seeded clusters that are planned until nothing moves.
/// </summary>
public sealed class PlacementTests
{
    [Fact]
    public void A_new_member_gets_its_share_by_the_fewest_moves_and_only_so_many_at_a_time()
    {
        Placeable[] jobs = [.. Enumerable.Range(0, 30).Select(i => Job($"{i}", i % 2 == 0 ? "a" : "b"))];
        Candidate[] members = [Member("a"), Member("b"), Member("c")];

        PlacementPlan all = Placement.Plan(jobs, members, budget: 100);
        PlacementPlan some = Placement.Plan(jobs, members, budget: 4);

        Assert.Equal(Enumerable.Repeat("c", 10), all.Moves.Select(move => move.To));
        Assert.Equal((false, 4, true), (all.IsUneven, some.Moves.Count, some.IsUneven));
    }

    [Fact]
    public void A_heavy_job_counts_as_many_light_ones()
    {
        Placeable[] jobs = [.. Enumerable.Range(0, 5).Select(i => Job($"{i}")), Job("heavy", weight: 5)];

        PlacementPlan plan = Placement.Plan(jobs, [Member("a"), Member("b")], budget: 0);

        Assert.Equal([1, 5], plan.Moves.CountBy(move => move.To!, StringComparer.Ordinal).Select(one => one.Value));
    }

    [Fact]
    public void A_job_that_was_moved_by_hand_goes_there_and_others_make_up_for_it()
    {
        Placeable[] jobs = [Job("pinned", "a"), Job("1", "a"), Job("2", "b"), Job("3", "b")];
        jobs[0].Pin = "b";

        PlacementPlan plan = Placement.Plan(jobs, [Member("a"), Member("b")], budget: 100);

        Assert.Equal(
            [("pinned", "b", "it was moved there by hand"), ("2", "a", "b had more load")],
            plan.Moves.Select(move => (move.Job.Path, move.To, move.Why)));
    }

    [Theory]
    [InlineData(0, "gpu", "no process runs jobs of this kind")]
    [InlineData(9, "ssd", "no process has all of its labels: gpu")]
    [InlineData(2, "gpu", "no process that could run it has capacity left for its weight of 3")]
    public void A_job_that_fits_nowhere_is_told_why(int capacity, string label, string why)
    {
        Placeable job = Job("x", weight: 3);
        job.Needs = ["gpu"];

        Move move = Assert.Single(Placement.Plan([job], [new("a", capacity, [label], 1)], budget: 0).Moves);

        Assert.Equal((null, why), (move.To, move.Why));
    }

    [Fact]
    public void Any_cluster_comes_to_rest_within_capacity_and_labels() => Seeds.ForEach(200, seed =>
    {
        var random = new Random(seed);
        string[] Labels(int chance) => [.. ((string[])["x", "y"]).Where(_ => random.Next(chance) == 0)];
        int count = random.Next(1, 6);
        Candidate[] members =
            [.. Enumerable.Range(0, count).Select(i => new Candidate($"{i}", random.Next(60), Labels(2), i))];
        Placeable[] jobs =
            [.. Enumerable.Range(0, 40).Select(i => Job($"{i}", $"{random.Next(7)}", random.Next(1, 6)))];
        Array.ForEach(
            jobs, job => (job.Needs, job.Pin) = (Labels(5), random.Next(8) == 0 ? $"{random.Next(7)}" : null));

        int rounds = 0;
        while (Placement.Plan(jobs, members, budget: 3).Moves
            .Where(move => !string.Equals(move.To, move.Job.Member, StringComparison.Ordinal)).ToList()
            is { Count: > 0 } moves)
        {
            moves.ForEach(move => (move.Job.Member, move.Job.Hops) = (move.To, move.Hops));
            Assert.True(++rounds < 50, "Jobs move back and forth.");
        }

        foreach (Candidate member in members)
        {
            Placeable[] own = [.. jobs.Where(job => member.Id.Equals(job.Member, StringComparison.Ordinal))];
            int room = member.Capacity - own.Sum(job => job.Weight);
            Assert.True(room >= 0);
            Assert.All(own, job => Assert.Empty(job.Needs.Except(member.Labels, StringComparer.Ordinal)));
            Assert.DoesNotContain(
                jobs, job => job.Member is null && job.Weight <= room && job.Needs.All(member.Labels.Contains));
        }
    });

    private static Placeable Job(string id, string? member = null, int weight = 1) =>
        new(id) { Member = member, Weight = weight };

    private static Candidate Member(string id) => new(id, int.MaxValue, [], Joined: id[0]);
}
