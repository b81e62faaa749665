using ActorOrchestrator.ChangeCapture.Keys;
using ActorOrchestrator.ChangeCapture.Planning;
using ActorOrchestrator.MySql.Schemas;

namespace ActorOrchestrator.ChangeCapture.Tests.Planning;

/// <summary>Goal: no table misses its snapshot, and the queue stays small. Method: cursors by hand.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class SnapshotPlanTests
{
    private static readonly Cursor UnderWay =
        new() { Snapshots = [new() { Tables = ["s.*"], Schema = "s", Table = "m", After = ["key"] }] };

    [Fact]
    public void A_table_that_the_first_job_has_passed_is_queued_once()
    {
        Cursor queued = "aba".Aggregate(
            UnderWay, (cursor, name) => SnapshotPlan.Queue(cursor, new QualifiedName("s", $"{name}")));

        Assert.Equal(["s.*", "s.a s.b"], queued.Snapshots.Select(job => string.Join(' ', job.Tables)));
    }

    [Fact]
    public void A_full_queue_becomes_one_snapshot_of_everything_behind_the_job_under_way()
    {
        Cursor queued = Enumerable.Range(0, 31)
            .Aggregate(UnderWay, (cursor, _) => SnapshotPlan.Queue(cursor, new SnapshotJob { Except = ["s.*"] }));

        queued = SnapshotPlan.Queue(queued, new QualifiedName("s", "a"));

        Assert.Equal(["m s.*", " *.*"], queued.Snapshots.Select(job => $"{job.Table} {job.Tables[0]}"));
    }

    [Fact]
    public void A_job_continues_in_its_table_or_with_the_next_if_that_is_gone()
    {
        SnapshotJob job = UnderWay.Snapshots[0];
        string Next(string tables) => new SnapshotPlan(job, tables.Select(name => new QualifiedName("s", $"{name}")))
            .Next(job) is var (table, after) ? $"{table.Table} {after.Length}" : "done";

        Assert.Equal(("m 1", "z 0", "done"), (Next("zma"), Next("za"), Next("a")));
    }
}
