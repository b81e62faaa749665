using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Events;
using ActorOrchestrator.MySql.Positions;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using ActorOrchestrator.MySql.Servers;
using ActorOrchestrator.MySql.Sources;

namespace ActorOrchestrator.MySql.Tests.Sources;

/// <summary>Goal: the check knows servers that no test can start. Method: their answers are written down.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class SourceCheckTests
{
    private static readonly SourceNeeds Needs = new(_ => true) { FullRows = true, Gtids = true };

    [Theory]
    [InlineData("binlog_format=MIXED", "Run: SET PERSIST binlog_format = 'ROW'; and reconnect")]
    [InlineData("binlog_format=MIXED version=5.7.20-log", "Run: SET GLOBAL binlog_format = 'ROW'; write it into")]
    [InlineData("binlog_row_image=MINIMAL aurora_version=3.08.0", "Set it to FULL in the parameter group")]
    [InlineData("gtid_mode=ON_PERMISSIVE", "enforce_gtid_consistency = ON; SET PERSIST gtid_mode = ON;")]
    [InlineData("gtid_mode=OFF basedir=/rdsdbbin/mysql-8.0.35.R3/", "Restart it with gtid-mode=ON")]
    [InlineData("server_id=0", "SET GLOBAL server_id")]
    public void A_setting_comes_with_advice_that_this_server_takes(string variables, string advice) => Assert.Contains(
        advice, Assert.Single(SourceCheck.Settings(Described.MySql(variables), Needs)).Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("", null, null)]
    [InlineData("", 0, "may delete its binlog at any time")]
    [InlineData("", 2, "only 2 h")]
    [InlineData("aurora_version=3", 168, null)]
    [InlineData("aurora_version=3", null, "GRANT SELECT ON mysql.rds_configuration")]
    public void Rds_is_judged_by_its_own_retention(string variables, int? hours, string? words)
    {
        SourceState state = State(Described.MySql($"binlog_expire_logs_seconds=60 {variables}")) with
        {
            RetentionHours = hours,
        };

        AssertSays(words, state);
        Assert.Equal(hours is null ? TimeSpan.FromMinutes(1) : TimeSpan.FromHours(hours.Value), state.Retention);
    }

    [Theory]
    [InlineData("Replicate_Do_DB=shop,other", null)]
    [InlineData("Replicate_Do_DB=other", "leave out `shop`.`t`")]
    [InlineData("Replicate_Ignore_DB=shop", "leave out")]
    [InlineData("Replicate_Do_Table=shop.u", "leave out")]
    [InlineData("Replicate_Ignore_Table=shop.t Replicate_Wild_Do_Table=shop.%", "leave out")]
    [InlineData("Replicate_Wild_Do_Table=sh_p.% Replicate_Wild_Ignore_Table=%.%", null)]
    [InlineData(@"Replicate_Wild_Do_Table=sh\_p.%", "leave out")]
    [InlineData("Replicate_Wild_Ignore_Table=mysql.%", null)]
    [InlineData("Replicate_Rewrite_DB=(a,b),(shop,c)", "leave out")]
    [InlineData("Replicate_Rewrite_DB=a->b,shop->c", "leave out")]
    [InlineData("Replicate_Rewrite_DB=(a,shop)", null)]
    [InlineData("Seconds_Behind_Source=59 SQL_Delay=0", null)]
    [InlineData("Seconds_Behind_Master=60", "more than a minute behind")]
    [InlineData("SQL_Delay=3600", "is delayed")]
    [InlineData("Replica_IO_Running=Connecting", "run: STOP REPLICA; RESET REPLICA ALL;")]
    [InlineData("Replica_IO_Running=Connecting", "cannot reach its source")]
    [InlineData("Replica_SQL_Running=No Last_SQL_Errno=1062", "stopped at error 1062")]
    [InlineData("Replica_IO_Running=No Last_IO_Errno=13114", "refused it with error 13114")]
    public void A_replica_is_judged_by_its_status(string columns, string? words) =>
        AssertSays(words, State(Described.MySql()) with { Replication = Described.Replica(columns) });

    [Theory]
    [InlineData("Slave_running=OFF Slaves_running=0", "", "0-2-9", "primary")]
    [InlineData("Slave_running=ON Slaves_running=1", "gtid_slave_pos=0-1-5", "0-1-5", "running")]
    [InlineData("Slave_running=OFF Slaves_running=1", "gtid_slave_pos=0-1-5", "0-1-5", "stands")]
    [InlineData("Slave_running=OFF Slaves_running=0", "gtid_slave_pos=0-1-5", "0-1-5", "stands")]
    [InlineData("Slave_running=OFF Slaves_running=0", "gtid_slave_pos=0-1-5", "0-2-6", "primary")]
    [InlineData("Slave_running=OFF Slaves_running=0", "gtid_slave_pos=0-1-5 read_only=ON", "0-2-6", "stands")]
    public void Without_the_privilege_a_replica_of_MariaDB_is_known_by_its_counters(
        string status, string variables, string logged, string expected)
    {
        var guess = Replication.Guess(
            Described.MariaDb(variables), Described.Pairs(status), GtidSet.Parse(ServerFlavor.MariaDb, logged));

        Assert.Equal((expected is not "primary", expected is "running"), (guess.IsReplica, guess.IsRunning));
    }

    [Theory]
    [InlineData("", "CASCADE or SET NULL change rows of `shop`.`t`")]
    [InlineData("version=9.6.0 innodb_native_foreign_keys=OFF", null)]
    public void A_cascade_matters_unless_the_server_logs_it(string variables, string? words) => AssertSays(
        words, State(Described.MySql(variables), new SourceTable(HasCascade: true)));

    [Theory]
    [InlineData("ALTER TABLE t ADD SYSTEM VERSIONING", true)]
    [InlineData("create table t (v int with system /* and */ versioning)", true)]
    [InlineData("ALTER TABLE t DROP SYSTEM VERSIONING", false)]
    [InlineData("ALTER TABLE t COMMENT 'with system versioning'", false)]
    public void Versioning_is_found_by_its_words(string sql, bool adds) =>
        Assert.Equal(adds, SourceTables.AddsVersioning(new QueryEvent("d", sql)));

    [Theory]
    [InlineData("RENAME TABLE a TO e.`b`", "e")]
    [InlineData("ALTER TABLE a RENAME b", "d")]
    [InlineData("ALTER TABLE a ADD v INT, RENAME AS e.b", "e")]
    public void A_renamed_table_is_checked_under_both_names(string sql, string schema) => Assert.Superset(
        new HashSet<QualifiedName> { new("d", "a"), new(schema, "b") },
        SourceTables.NamedBy(new QueryEvent("d", sql), StatementHead.Read(sql, "d")).ToHashSet());

    private static SourceState State(ServerProfile server, SourceTable table = default) => new(server, Replication.None)
    {
        Log = new LogStatus(new("b.1", 4), "", "", ""),
        Grants = new Grants(["GRANT REPLICATION SLAVE ON *.* TO ao"]),
        Tables = [new(new QualifiedName("shop", "t"), table)],
    };

    private static void AssertSays(string? words, SourceState state)
    {
        ImmutableArray<SourceFinding> findings = SourceCheck.Of(state, Needs);
        Assert.Equal(words is null ? 0 : 1, findings.Length);
        Assert.All(findings, finding => Assert.Contains(words!, finding.Text, StringComparison.Ordinal));
    }
}
