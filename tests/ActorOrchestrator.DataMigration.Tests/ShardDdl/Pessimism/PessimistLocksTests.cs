using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Pessimism;

/// <summary>
/// Goal: who looks at a lock learns whom it waits for, and what to type if it does not resolve by itself.
/// Method: keys of locks and reports of workers; the texts as people read them.
/// </summary>
public sealed class PessimistLocksTests
{
    private const string A = "ALTER TABLE `db`.`t` ADD COLUMN `a` INT";
    private const string B = "ALTER TABLE `db`.`t` ADD COLUMN `b` INT";

    private readonly PessimistWorld _world = new("s3", "s1", "s2", "s4");

    private LockView View => Assert.Single(_world.Views);

    [Fact]
    public void A30_Sources_are_sorted_and_only_missing_ones_are_blamed()
    {
        Assert.Empty(_world.Views);
        _world.Reach("s3", A);
        _world.Reach("s1", A);

        Assert.Equal("task-`db`.`t`", $"{View.Id}");
        Assert.Equal("s1 s3 - s2 s4", $"{string.Join(' ', View.Synced)} - {string.Join(' ', View.Unsynced)}");
        Assert.Equal(("s3", A), (View.Owner, View.Ddls.Single()));
        Assert.Equal("It is waiting for s2, s4 to reach the DDLs.", View.Reason);
        Assert.Equal("", View.Suggestion);
        Assert.Equal(
            "2 now   A source whose tables have all reached them reports it. So far: s1, s3.", View.Details[1]);
    }

    [Fact]
    public void A_lock_says_how_old_it_is_and_when_that_is_too_old()
    {
        DateTimeOffset begun = _world.Clock.GetUtcNow();
        _world.Reach("s1", A);
        Report("s1", new ReportRecord("w", 1, Stage.Running)
        {
            WaitsFor = $"{PessimistWorld.Lock}",
            WaitsSince = begun.ToUnixTimeMilliseconds(),
        });

        _world.Clock.Advance(TimeSpan.FromMinutes(9));
        Assert.Equal((false, ""), (View.IsStuck, View.Suggestion));
        _world.Clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal((true, "ao dm lock unlock task-db.t"), (View.IsStuck, View.Suggestion));
        Assert.Equal(begun.ToUnixTimeMilliseconds(), View.Since?.ToUnixTimeMilliseconds());
    }

    [Theory]
    [InlineData("", "s2 (paused)", "ao dm task resume task -s s2")]
    [InlineData("AO-WRK-4212", "s2 (paused by AO-WRK-4212)", "ao dm status task -s s2")]
    public void Who_cannot_go_on_by_itself_is_named(string code, string name, string suggestion)
    {
        Array.ForEach(["s1", "s3", "s4"], source => _world.Reach(source, A));
        Report("s2", new ReportRecord("w", 1, Stage.Paused) { Code = code });

        Assert.Equal($"It is waiting for {name} to reach the DDLs.", View.Reason);
        Assert.Equal(suggestion, View.Suggestion);
    }

    [Fact]
    public void Each_state_has_its_reason()
    {
        Array.ForEach(["s1", "s3", "s4"], source => _world.Reach(source, A));
        _world.Reach("s2", B);
        Assert.Equal(("mismatch", $"AO-DDL-5001  s2 reached different DDLs than s1: {B}."), (View.State, View.Reason));
        Assert.Equal("ao dm lock unlock task-db.t", View.Suggestion);

        _world.Reach("s2", A);
        Assert.Equal("No source is missing. The leader is about to proceed.", View.Reason);
        _world.Master();
        Assert.Equal(("executing", "It is waiting for s1 to execute the DDLs."), (View.State, View.Reason));
        _world.Work("s1");
        _world.Work("s1");
        Assert.Equal("skipping", View.State);
        Assert.Equal("The DDLs are executed. It is waiting for s2, s3, s4 to skip them.", View.Reason);
        Assert.StartsWith("7 now ", View.Details[6], StringComparison.Ordinal);
        Assert.Equal((4, 0), (View.Synced.Length, View.Unsynced.Length));
    }

    private void Report(string source, ReportRecord report)
    {
        _world.Put(PessimistWorld.Keys.Serving, source, new ServingRecord(report.Worker, report.Epoch, "1"));
        _world.Put(
            PessimistWorld.Keys.Reports, new ReportId(report.Worker, new SubtaskId(source, "task")), report);
    }
}
