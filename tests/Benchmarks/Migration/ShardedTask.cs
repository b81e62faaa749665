using System.Globalization;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Configuration;
using ActorOrchestrator.DataMigration.Keys;
using ActorOrchestrator.Etcd.Protocol;
using ActorOrchestrator.MySql.Schemas;
using ActorOrchestrator.MySql.Schemas.Ddl;
using static Benchmarks.Migration.PlayedCluster;

namespace Benchmarks.Migration;

/// <summary>A task whose tables all go to one, and what its workers write.</summary>
/// <param name="name">The task.</param>
/// <param name="mode">How its DDLs are coordinated.</param>
/// <param name="sources">The first sources of the cluster.</param>
/// <param name="tables">Of each source.</param>
/// <param name="columns">Of each table.</param>
internal sealed class ShardedTask(string name, ShardMode mode, int sources, int tables = 1, int columns = 2)
{
    private static readonly TableName Target = new("db", "t");

    private TableSchema _schema = SchemaOf(columns);
    private int _position;

    private IEnumerable<ShardId> Shards => Enumerable.Range(0, sources).Select(i => new ShardId(name, Source(i)));

    private IEnumerable<ShardTableId> Tables =>
        from shard in Shards
        from table in Enumerable.Range(0, tables)
        select new ShardTableId(name, shard.Source, "db", $"t{table:D2}");

    /// <summary>A table with so many columns.</summary>
    public static TableSchema SchemaOf(int columns) => TableSchema.Parse(
        $"CREATE TABLE t (id INT PRIMARY KEY, {string.Join(", ", Enumerable.Range(1, columns - 1).Select(column =>
            string.Create(CultureInfo.InvariantCulture, $"column_{column} VARCHAR(40) NOT NULL DEFAULT ''")))})");

    /// <summary>A statement for the table, and what it makes of a schema.</summary>
    public static (string Ddl, TableSchema After) Change(TableSchema before, string specification)
    {
        DdlStatement statement = DdlStatement.Parse($"ALTER TABLE db.t {specification}").Single();
        return (statement.ToSql(Target), statement.Apply(before)!);
    }

    /// <summary>The task is started, and all its tables are registered.</summary>
    public IEnumerable<RequestOp> Begin() =>
    [
        Put(Keys.Tasks, name, new TaskRecord(new TaskConfig(name, ShardMode: mode))
        {
            Sources = [.. Shards.Select(shard => shard.Source)],
        }),
        .. Shards.SelectMany(shard => new[]
        {
            Put(Keys.Subtasks, new(shard.Source, name), new SubtaskConfig(name, shard.Source, ShardMode: mode)),
            Put(Keys.SubtaskStages, new(shard.Source, name), new StageRecord(Stage.Running)),
            Put(Keys.ShardSources, shard, new ShardSourceRecord(tables) { Targets = [Target] }),
        }),
        .. Tables.Select(Registered),
    ];

    /// <summary>All tables reach a DDL.</summary>
    public IEnumerable<RequestOp> Reach(string specification)
    {
        (string before, string position) = (_schema.ToSql("t"), $"{++_position}");
        (string ddl, _schema) = Change(_schema, specification);
        string after = _schema.ToSql("t");
        return mode is ShardMode.Pessimistic
            ? Shards.Select(shard => Put(
                Keys.PessimistInfos, shard, new PessimistInfo(Target, position) { Ddls = [ddl] }))
            : Tables.Select(table => Put(
                Keys.OptimistInfos, table,
                new OptimistInfo(Target, position, before) { Ddls = [ddl], After = [after] }));
    }

    private RequestOp Registered(ShardTableId table) =>
        Put(Keys.ShardTables, table, new ShardTableRecord(Target, _schema.ToSql("t")));
}
