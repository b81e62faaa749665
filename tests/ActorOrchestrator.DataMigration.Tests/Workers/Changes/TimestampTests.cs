using ActorOrchestrator.DataMigration.Configuration;
using static ActorOrchestrator.DataMigration.Tests.Workers.Changes.ServerLog;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Changes;

/// <summary>
/// Goal: what a session implies for TIMESTAMP columns survives locks, tools and restarts.
/// Method: statements of a server, with a restart after each.
/// </summary>
public sealed class TimestampTests
{
    private const string Add = "add x timestamp comment 'second', add y timestamp comment 'first' after id";

    [Theory]
    [InlineData(ShardMode.None, false)]
    [InlineData(ShardMode.None, true)]
    [InlineData(ShardMode.Pessimistic, false)]
    public void The_first_timestamp_of_the_table_gets_the_time_and_the_others_zero(ShardMode mode, bool isOnline)
    {
        var log = new ServerLog(mode) { Session = new DdlSession { ImplicitTimestamps = true } };

        log.Run(isOnline ? Ghost("t1", Add) : [$"alter table t1 {Add}", $"alter table t2 {Add}"]);

        Assert.EndsWith(
            "ADD COLUMN `y` TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP COMMENT 'first' "
            + "AFTER `id`, ADD COLUMN `x` TIMESTAMP NOT NULL DEFAULT '0000-00-00 00:00:00' COMMENT 'second' AFTER `a`",
            log.Steps[0].Plan(Table, new(IsMariaDb: false), hasRows: false),
            StringComparison.Ordinal);
        Assert.True(log.Schema("up.t1").Column("y")!.IsUpdateTime);
    }

    [Fact]
    public void A_target_without_zones_stops_at_a_conversion_until_the_operator_accepts_utc()
    {
        const string Change = "alter table t1 modify a datetime";
        var log = new ServerLog(table: "CREATE TABLE t (id INT PRIMARY KEY, a TIMESTAMP NULL)");
        log.Config = log.Config with { To = new TargetDatabase("files") };
        log.Session = new DdlSession { TimeZone = "+05:30" };

        RunnerException stop = log.Stop(Change);
        log.Replace(stop, Change);
        log.Run();

        Assert.Equal(("AO-DDL-5154", "DATETIME"), (stop.Code, log.Schema("up.t1").Column("a")!.Type.Name));
    }
}
