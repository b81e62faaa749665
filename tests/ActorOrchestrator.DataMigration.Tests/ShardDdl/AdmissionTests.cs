using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.DataMigration.ShardDdl;
using ActorOrchestrator.DataMigration.ShardDdl.Membership;

namespace ActorOrchestrator.DataMigration.Tests.ShardDdl;

/// <summary>
/// Goal: a shard that is behind joins its merged table only if the lock can bring it up to date later.
/// Method: a member that is one statement ahead.
/// </summary>
public sealed class AdmissionTests
{
    private const string Table = "CREATE TABLE t (id INT PRIMARY KEY, a BIGINT, b INT)";

    [Theory]
    [InlineData("MODIFY a INT", ShardMode.Optimistic, false, true)]
    [InlineData("MODIFY a INT", ShardMode.Pessimistic, false, false)]
    [InlineData("MODIFY a VARCHAR(20)", ShardMode.Optimistic, true, false)]
    [InlineData("RENAME COLUMN a TO c", ShardMode.Optimistic, false, false)]
    [InlineData("DROP b", ShardMode.Optimistic, false, false)]
    [InlineData("DROP b", ShardMode.Optimistic, true, true)]
    public void A_shard_that_is_behind_joins_if_the_statement_lets_shards_differ(
        string change, ShardMode mode, bool acceptsDifferences, bool joins)
    {
        var before = TableSchema.Parse(Table);
        string ddl = $"ALTER TABLE `db`.`t` {change}";
        var member = new ShardVersion(ShardDdls.Read(ddl)!.Apply(before)!, new DdlTrail(null).After(before, [ddl]));

        bool isAllowed = new Admission(mode, acceptsDifferences).Allows(
            new ShardVersion(before, new DdlTrail(null)), new ShardTableRecord(new("db", "t"), Table), [member],
            isLate: false);

        Assert.Equal(joins, isAllowed);
    }
}
