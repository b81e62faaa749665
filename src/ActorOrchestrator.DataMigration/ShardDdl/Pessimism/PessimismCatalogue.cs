namespace ActorOrchestrator.DataMigration.ShardDdl.Pessimism;

/// <summary>Errors of pessimistic locks.</summary>
internal static class PessimismCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-DDL-5001",
            "Shards of a table have reached different DDLs.",
            "In pessimistic mode all shards need the same DDLs in the same order. The lock waits.",
            "Replace the wrong statement with `ao dm statement replace`, or let the shards continue one after the "
            + "other with `ao dm lock unlock`."),
        new(
            "AO-DDL-5002",
            "There is no such lock.",
            "It has resolved, its task was stopped, or the id belongs to another lock.",
            "Run `ao dm lock list` to see all locks."),
        new(
            "AO-DDL-5003",
            "The lock is already resolved.",
            "All sources are past the DDLs. The leader is deleting the lock.",
            "Nothing is left to do."),
        new(
            "AO-DDL-5004",
            "The source cannot execute the DDLs of the lock.",
            "It has not reached them, or has reached other ones.",
            "Name a source that is ready with --owner: `ao dm lock show` lists them."),
        new(
            "AO-DDL-5005",
            "The unlock failed because no source executed the DDLs.",
            "The chosen source is paused, has no worker, or took longer than the unlock timeout. The lock is still "
            + "waiting.",
            "Run `ao dm status` to see what the source is doing. Name another one with --owner, or skip the execution "
            + "with --force: then the DDLs have to be executed by hand."),
        new(
            "AO-DDL-5007",
            "The lock id is invalid.",
            "An id is made of a task, a schema and a table, such as shard_merge-db.t.",
            "Copy it from `ao dm lock list`. Put it in single quotes if it has backticks."),
        new(
            "AO-DDL-5010",
            "A worker could not report that it has reached or executed a DDL.",
            "Another instruction from the leader came first. The worker rereads the state and reports again.",
            "No action is needed as long as `ao dm lock list` shows that the lock is making progress."),
    ];
}
