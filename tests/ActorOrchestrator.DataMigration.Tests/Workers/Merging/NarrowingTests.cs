using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Tests.Workers.Changes;
using ActorOrchestrator.DataMigration.Workers.Merging;
using ActorOrchestrator.DataMigration.Workers.Running;
using ActorOrchestrator.DataMigration.Workers.Sync;
using ActorOrchestrator.MySql;

namespace ActorOrchestrator.DataMigration.Tests.Workers.Merging;

/// <summary>
/// Goal: a shard that may have changed its values by narrowing a column is named, and no other is.
/// Method: statements of one shard of an optimistic merge, whose state is read from its notes after each step.
/// </summary>
public sealed class NarrowingTests
{
    private const string Rounding = "ALTER TABLE t1 MODIFY a DATETIME";

    [Theory]
    [InlineData("DATETIME(6)", "DATETIME(3)", true, true)]
    [InlineData("TIME(2)", "TIME", true, true)]
    [InlineData("TIMESTAMP NULL", "TIMESTAMP NOT NULL", true, true)]
    [InlineData("TEXT", "TINYTEXT", true, true)]
    [InlineData("BIGINT", "INT", false, true)]
    [InlineData("INT", "INT NOT NULL", false, true)]
    [InlineData("DATETIME", "DATETIME NOT NULL", false, true)]
    [InlineData("VARCHAR(40)", "VARCHAR(20)", false, true)]
    [InlineData("VARCHAR(9)", "VARCHAR(9) CHARSET latin1", false, true)]
    [InlineData("ENUM('a','b')", "ENUM('a')", false, true)]
    [InlineData("DATETIME", "DATETIME(6)", false, false)]
    [InlineData("INT NOT NULL", "BIGINT", false, false)]
    [InlineData("INT DEFAULT 1", "INT", false, false)]
    public void A_change_is_named_if_a_server_can_convert_values_for_it(
        string from, string to, bool whenStrict, bool whenLenient)
    {
        ServerLog strict = LogOf(from);
        ServerLog lenient = LogOf(from, TextModes.None);

        strict.Run($"ALTER TABLE t1 MODIFY a {to}");
        lenient.Run($"ALTER TABLE t1 MODIFY a {to}");

        Assert.Equal((whenStrict, whenLenient), (Names(strict, "a"), Names(lenient, "a")));
    }

    [Fact]
    public void IGNORE_and_online_schema_changes_convert_values_in_strict_mode_too()
    {
        ServerLog ignoring = LogOf("BIGINT");
        ServerLog online = LogOf("BIGINT");

        ignoring.Run("ALTER ONLINE IGNORE TABLE t1 MODIFY a INT");
        online.Run(ServerLog.Ghost("t1", "MODIFY a INT"));

        Assert.Equal((true, true), (Names(ignoring, "a"), Names(online, "a")));
    }

    [Fact]
    public void The_gap_outlasts_a_widening_follows_a_rename_and_ends_with_the_column()
    {
        ServerLog log = LogOf("DATETIME(6)");

        log.Run(Rounding, "ALTER TABLE t1 MODIFY a DATETIME(6)", "ALTER TABLE t1 RENAME COLUMN a TO b, ADD a INT");
        Assert.Equal((false, true), (Names(log, "a"), Names(log, "b")));

        log.Run("ALTER TABLE t1 DROP b");
        Assert.Null(GapsOf(log).Hindrance(log.State));
    }

    [Theory]
    [InlineData(ServerFlavor.MySql, "DATETIME(6)", false)]
    [InlineData(ServerFlavor.MariaDb, "DATETIME(6)", true)]
    [InlineData(ServerFlavor.MySql, "DATETIME(1)", false)]
    public void Rounding_once_in_the_target_does_not_repeat_rounding_twice(
        ServerFlavor flavor, string between, bool isRepeated)
    {
        ServerLog log = LogOf("DATETIME(6)");
        log.Session = log.Session with { Flavor = flavor };

        log.Run("ALTER TABLE t1 MODIFY a DATETIME(1)", $"ALTER TABLE t1 MODIFY a {between}", Rounding);

        var target = TableSchema.Parse("CREATE TABLE t (id INT PRIMARY KEY, a DATETIME)");
        ImmutableArray<Narrowing> narrowings = log.State.Tables[new("up", "t1")].Narrowings!.Value;
        Assert.Equal(isRepeated, narrowings.All(one => one.HasReached(target)));
    }

    private static ServerLog LogOf(string type, TextModes modes = TextModes.StrictTransTables)
    {
        var log = new ServerLog(ShardMode.Optimistic, $"CREATE TABLE t (id INT PRIMARY KEY, a {type})");
        log.Config = log.Config with { Flavor = "mysql" };
        log.Session = log.Session with { SqlMode = (ulong)modes };
        return log;
    }

    private static KnownGaps GapsOf(ServerLog log) =>
        new(log.Config, new SyncCore(log.Config, ImmutableSortedDictionary<string, string>.Empty, []).Merges);

    private static bool Names(ServerLog log, string column) =>
        GapsOf(log).Hindrance(log.State)?.Contains($"`t1` has narrowed `{column}`", StringComparison.Ordinal) is true;
}
