using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Optimism;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl.Optimism;

/// <summary>
/// Goal: each row of table 9.6 of the specification is true.
/// Method: the rows are scripts that read like the table, and play on a lock without anything around it.
/// </summary>
public sealed class OptimistLockTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(6)]
    [InlineData(7)]
    [InlineData(8)]
    public void A33_What_widens_a_table_is_executed_at_once_and_what_narrows_it_by_the_last(int row) => Play(row);

    [Theory]
    [InlineData(11)]
    [InlineData(12)]
    public void A34_A_table_can_take_back_what_it_has_added(int row) => Play(row);

    [Theory]
    [InlineData(13)]
    [InlineData(14)]
    [InlineData(15)]
    [InlineData(16)]
    public void A35_A_contradiction_waits_until_it_is_none(int row) => Play(row);

    [Theory]
    [InlineData(17)]
    [InlineData(19)]
    [InlineData(20)]
    [InlineData(21)]
    public void A36_A_column_comes_back_only_after_it_was_dropped_everywhere(int row) => Play(row);

    [Fact]
    public void A36_R18_Without_a_schema_for_each_DDL_nothing_changes()
    {
        var schema = TableSchema.Parse("CREATE TABLE t (id INT PRIMARY KEY)");
        var table = new ShardTableId("task", "s1", "db", "t1");
        OptimistLock old = new OptimistLock(new LockId("task", new TableName("db", "t")))
            .With(table, new LockTable(schema));

        OptimistLock now = old.TrySync(table, new ShardChange(["ADD a INT", "ADD b INT"], schema, [schema]));
        OptimistLock other = old.TrySync(table, new ShardChange(["ADD a INT"], null, [schema]));

        Assert.StartsWith("AO-DDL-5101", now.Operations[table].Message, StringComparison.Ordinal);
        Assert.StartsWith("AO-DDL-5102", other.Operations[table].Message, StringComparison.Ordinal);
        Assert.Same(old.Tables, now.Tables);
        Assert.Same(old.Tables, other.Tables);
    }

    [Theory]
    [InlineData(9)]
    [InlineData(23)]
    [InlineData(24)]
    [InlineData(25)]
    [InlineData(26)]
    public void A37_What_has_no_order_is_executed_by_the_last_and_the_others_are_redirected(int row) => Play(row);

    [Theory]
    [InlineData(2)]
    [InlineData(4)]
    [InlineData(10)]
    [InlineData(22)]
    [InlineData(27)]
    [InlineData(28)]
    [InlineData(29)]
    [InlineData(30)]
    [InlineData(31)]
    [InlineData(32)]
    [InlineData(33)]
    [InlineData(34)]
    [InlineData(35)]
    [InlineData(36)]
    [InlineData(37)]
    [InlineData(38)]
    [InlineData(39)]
    [InlineData(40)]
    public void The_other_rows_of_the_table_are_true(int row) => Play(row);

    private static void Play(int row) => LockPlay.Run(ResultTable.Rows[row]);
}
