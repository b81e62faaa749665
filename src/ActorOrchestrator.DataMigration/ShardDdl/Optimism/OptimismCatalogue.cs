namespace ActorOrchestrator.DataMigration.ShardDdl.Optimism;

/// <summary>Errors of optimistic locks.</summary>
internal static class OptimismCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-DDL-5101",
            "A shard DDL info record does not have one schema for each of its DDLs.",
            "The worker that sent it is broken or much older than the leader.",
            "Update the worker."),
        new(
            "AO-DDL-5102",
            "A shard DDL info record lacks the schema before its DDLs.",
            "The worker that sent it is broken or much older than the leader.",
            "Update the worker."),
        new(
            "AO-DDL-5103",
            "A DDL conflicts with the schemas of other tables.",
            "No target table can have both, such as one column with two types.",
            "Make the tables agree, and the DDL continues automatically. Or resolve it with `ao dm lock unlock`."),
        new(
            "AO-DDL-5105",
            "A column cannot be added.",
            "It was dropped, but not in all tables yet.",
            "Drop it in the other tables: then the DDL continues automatically. Or resolve it with "
            + "`ao dm lock unlock`."),
        new(
            "AO-DDL-5106",
            "There is nothing to unlock.",
            "The table is not waiting for a decision.",
            "Check `ao dm lock list`: only a table that has a conflict, or waits for other tables, can be unlocked."),
        new(
            "AO-DDL-5107",
            "An unlock has to name exactly one table.",
            "Each table is unlocked separately, since its rows may not fit.",
            "Specify -s SOURCE -t SCHEMA.TABLE."),
        new(
            "AO-DDL-5108",
            "A DDL conflicts with another shard, in strict mode.",
            "Two shards define the same column differently, and the task does not allow waiting for one of them.",
            "Resolve it with `ao dm lock unlock`, or remove strict-optimistic-shard-mode from the task."),
        new(
            "AO-DDL-5109",
            "A DDL is too large to share with other shards.",
            "The statements and the schemas of their table together exceed the transaction size limit.",
            "Split the statement, or replace it with `ao dm statement replace`."),
    ];
}
